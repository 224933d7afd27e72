package io.leme.gateway.keys.store;

/// Amounts of what a quota limits.
///
/// @param bytes of keys and values
public record KeyAmounts(long keys, long bytes, long leases) {
    public static final KeyAmounts NONE = new KeyAmounts(0, 0, 0);
    public static final KeyAmounts LEASE = new KeyAmounts(0, 0, 1);

    public KeyAmounts plus(KeyAmounts other) {
        return new KeyAmounts(keys + other.keys, bytes + other.bytes, leases + other.leases);
    }

    public KeyAmounts minus(KeyAmounts other) {
        return new KeyAmounts(keys - other.keys, bytes - other.bytes, leases - other.leases);
    }

    /// The greater of each amount.
    public KeyAmounts max(KeyAmounts other) {
        return new KeyAmounts(
                Math.max(keys, other.keys),
                Math.max(bytes, other.bytes),
                Math.max(leases, other.leases));
    }
}
