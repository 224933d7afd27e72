package io.leme.common.top;

/// The kinds of traffic that a [TrafficMeter] counts separately.
public enum TrafficKind {
    WRITES,
    READS,
    /// Events that are sent to watchers.
    WATCHES,
    /// Reads and writes that have waited for their share of a member.
    HELD_BACK
}
