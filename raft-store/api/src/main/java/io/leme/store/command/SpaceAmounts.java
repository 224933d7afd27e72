package io.leme.store.command;

/// What a [LimitedSpace] holds or may hold, or a change of that.
///
/// @param bytes of keys, without their prefix, and values
public record SpaceAmounts(long keys, long bytes, long leases) {
    public static final SpaceAmounts NONE = new SpaceAmounts(0, 0, 0);

    public SpaceAmounts plus(SpaceAmounts other) {
        return new SpaceAmounts(keys + other.keys, bytes + other.bytes, leases + other.leases);
    }

    public SpaceAmounts minus(SpaceAmounts other) {
        return new SpaceAmounts(keys - other.keys, bytes - other.bytes, leases - other.leases);
    }
}
