/// Support for server processes: stop signals, systemd notifications, metrics, log backups, a time
/// limit for the shutdown, and a watchdog for the heap.
@NullMarked
package io.leme.common.process;

import org.jspecify.annotations.NullMarked;
