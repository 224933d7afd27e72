/// The backup that `leme up --from` serves, and the options that name it.
@NullMarked
package io.leme.launcher.flag.backup;

import org.jspecify.annotations.NullMarked;
