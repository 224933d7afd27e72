package io.leme.launcher.machine;

import io.leme.client.LemeClient;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.KeyValue;
import io.leme.client.kv.RangeOptions;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/// What `leme backup` leaves in the store.
///
/// @param epochMillis 0 if no backup has been taken, and -1 if that is unknown
record LastBackup(long epochMillis) {
    static final LastBackup UNKNOWN = new LastBackup(-1);
    private static final ByteSequence KEY = ByteSequence.utf8("leme/cluster/backup");

    /// Needs no quorum, and waits only briefly, because the status must not hang with the store.
    static LastBackup read(LemeClient client) {
        try {
            Optional<KeyValue> stored =
                    client.kv()
                            .rangeAsync(
                                    KeyRange.single(KEY),
                                    RangeOptions.standard().withSerializable(true))
                            .orTimeout(1, TimeUnit.SECONDS)
                            .join()
                            .first();
            return stored.isEmpty()
                    ? new LastBackup(0)
                    : RecordJson.read(stored.get().value().toUtf8(), LastBackup.class, KEY);
        } catch (CompletionException | IOException _) {
            return UNKNOWN;
        }
    }

    Optional<Instant> time() {
        return epochMillis > 0 ? Optional.of(Instant.ofEpochMilli(epochMillis)) : Optional.empty();
    }
}
