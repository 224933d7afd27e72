/// The clocks of a cluster.
///
/// Cluster time is wall time plus an offset that only grows, and only in a simulation. All
/// timestamps in objects are cluster time; tokens and certificates use wall time. Both may be set
/// ahead or back at any moment, so durations and timers use monotonic time. That includes the
/// offset, except for heartbeats and retries of failed requests, which are unscaled.
///
/// Invariant: the offset grows only while no component has work to do, and never past a timer. So a
/// deadline does not expire because the machine is slow, and no schedule is skipped.
@NullMarked
package io.leme.machinery.clock;

import org.jspecify.annotations.NullMarked;
