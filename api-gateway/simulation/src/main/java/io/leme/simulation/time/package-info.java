/// Sets the speed of cluster time, and keeps it from going back at a restart.
@NullMarked
package io.leme.simulation.time;

import org.jspecify.annotations.NullMarked;
