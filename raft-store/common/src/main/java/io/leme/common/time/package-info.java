/// Times as people type and read them on a command line. The present time and the local zone are
/// parameters; [io.leme.common.time.LocalZone] sets the zone of a process.
@NullMarked
package io.leme.common.time;

import org.jspecify.annotations.NullMarked;
