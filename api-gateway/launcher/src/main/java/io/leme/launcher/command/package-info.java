/// The declarations of the commands and flags that this module implements.
///
/// A checkout compiles this package without Maven, so it uses only the JDK and other declarations.
@NullMarked
package io.leme.launcher.command;

import org.jspecify.annotations.NullMarked;
