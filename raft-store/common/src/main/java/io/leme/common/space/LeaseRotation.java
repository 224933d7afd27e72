package io.leme.common.space;

/// Turns the lease IDs of a key space into those of the store by its offset, and back by the
/// negative offset.
public final class LeaseRotation {
    private LeaseRotation() {}

    /// Rotates the magnitude within 1 to the greatest `long`. The least `long` has none, and stays.
    public static long rotate(long id, long distance) {
        if (id < 0) {
            return id == Long.MIN_VALUE ? id : -rotate(-id, distance);
        }
        long forward = Math.floorMod(distance, Long.MAX_VALUE);
        long room = Long.MAX_VALUE - forward;
        return id > room ? id - room : id + forward;
    }
}
