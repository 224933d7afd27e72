package io.leme.launcher.machine;

import io.leme.client.error.StoreException;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/// What `leme backup` leaves in the store.
///
/// @param epochMillis 0 if no backup has been taken, and -1 if that is unknown
record LastBackup(long epochMillis) {
    private static final LastBackup UNKNOWN = new LastBackup(-1);
    private static final String KEY = "leme/cluster/backup";

    /// Needs no quorum, and waits only briefly, because the status must not hang with the store.
    static LastBackup read(ClusterStore store) {
        try {
            return store.read(KEY, LastBackup.class, new LastBackup(0), /* serializable= */ true, 1)
                    .value();
        } catch (StoreException | IOException _) {
            return UNKNOWN;
        }
    }

    Optional<Instant> time() {
        return epochMillis > 0 ? Optional.of(Instant.ofEpochMilli(epochMillis)) : Optional.empty();
    }
}
