/// What every server process needs: stop signals, notifications of systemd, a time limit for the
/// shutdown, and a watchdog for the heap.
@NullMarked
package io.leme.common.process;

import org.jspecify.annotations.NullMarked;
