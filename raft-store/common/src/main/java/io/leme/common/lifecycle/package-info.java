/// Closes what a process has opened, in reverse order, and waits for its threads.
@NullMarked
package io.leme.common.lifecycle;

import org.jspecify.annotations.NullMarked;
