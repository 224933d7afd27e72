package io.leme.testbed.fault;

import java.util.Locale;

/// The faults of a gateway, and of its links to the store.
public enum GatewayFaultKind {
    KILL,
    PAUSE,
    /// From all members, while its clients still reach it.
    CUT,
    /// The same, for longer than its cached rules may be used.
    LONG_CUT,
    /// From one member.
    PARTIAL_CUT,
    DELAY,
    CONNECTION_RESET,
    /// A bit of the index flips while the gateway is down.
    DAMAGED_INDEX,
    /// The folder of the index is deleted while the gateway runs.
    DELETED_INDEX,
    /// No file can grow.
    FULL_INDEX,
    /// The gateway starts on the index of another cluster, which is in `HOME.foreign`.
    FOREIGN_INDEX;

    /// The name on the command line.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
