package io.leme.common.top;

/// The kinds of traffic that a [TrafficMeter] counts separately.
public enum TrafficKind {
    WRITES,
    READS,
    /// Events that are sent to watchers.
    WATCHES
}
