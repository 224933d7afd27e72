/// The declarations of `leme bench`, and the tree of all commands. The tree is here because no
/// other module of a release sees them all.
///
/// A checkout compiles this package without Maven, so it uses only the JDK and other declarations.
@NullMarked
package io.leme.bench.command;

import org.jspecify.annotations.NullMarked;
