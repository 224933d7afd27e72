/// `leme status`: gathers facts, finds the problems in them, and prints both.
///
/// A server that does not answer is never taken for lost, and no remedy deletes data or keys.
@NullMarked
package io.leme.launcher.terminal.status;

import org.jspecify.annotations.NullMarked;
