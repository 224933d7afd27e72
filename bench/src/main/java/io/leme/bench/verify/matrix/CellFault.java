package io.leme.bench.verify.matrix;

import java.io.IOException;

/// The fault of one cell, after it has begun.
interface CellFault {
    /// Keeps the fault up against a victim that has restarted or freed space.
    default void sustain() throws IOException, InterruptedException {}

    /// Removes the cause. Damage to a file stays.
    default void end() throws IOException, InterruptedException {}

    /// Whether there is evidence that the fault has reached the victim. Called after the recovery.
    boolean tookEffect() throws IOException;

    /// Whether the victim still has a damaged file.
    default boolean remains() throws IOException {
        return false;
    }
}
