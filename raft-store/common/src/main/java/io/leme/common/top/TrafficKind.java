package io.leme.common.top;

/// What a [TrafficMeter] counts apart.
public enum TrafficKind {
    WRITES,
    READS,
    /// Events that are sent to watchers.
    WATCHES
}
