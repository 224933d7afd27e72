/// The entry points of `leme up`, `leme env`, `leme gateway` and the client commands, which are
/// implemented in `cli` and `terminal`.
@NullMarked
package io.leme.launcher;

import org.jspecify.annotations.NullMarked;
