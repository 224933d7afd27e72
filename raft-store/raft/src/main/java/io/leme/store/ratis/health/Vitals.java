package io.leme.store.ratis.health;

import io.leme.store.consensus.Health.DiskSpace;
import io.leme.store.consensus.Health.Part;
import java.util.OptionalLong;
import java.util.Set;

/// What a member has measured of itself in one round.
///
/// @param stalled the parts that had work for the whole round, and did not advance
/// @param syncNanos the mean time of the syncs that ended in the round
/// @param schedulingDelayNanos how long its threads usually wait for a processor
record Vitals(
        Set<Part> stalled,
        OptionalLong syncNanos,
        boolean readFailed,
        boolean damaged,
        DiskSpace space,
        long appliedIndex,
        long schedulingDelayNanos) {}
