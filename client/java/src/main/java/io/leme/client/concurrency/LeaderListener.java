package io.leme.client.concurrency;

import io.leme.client.error.StoreException;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyValue;
import io.leme.client.watch.ListWatchListener;
import io.leme.client.watch.WatchBatch;
import io.leme.client.watch.WatchEvent;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Keeps the keys of an election, and reports the oldest one whenever it changes.
final class LeaderListener implements ListWatchListener {
    private final Predicate<KeyValue> isCandidate;
    private final Consumer<Optional<KeyValue>> onLeader;
    private final Consumer<StoreException> onError;
    private final Map<ByteSequence, KeyValue> candidates = new TreeMap<>();
    private Optional<KeyValue> leader = Optional.empty();
    private boolean reported;

    LeaderListener(
            Predicate<KeyValue> isCandidate,
            Consumer<Optional<KeyValue>> onLeader,
            Consumer<StoreException> onError) {
        this.isCandidate = isCandidate;
        this.onLeader = onLeader;
        this.onError = onError;
    }

    @Override
    public void onList(List<KeyValue> kvs, long revision) {
        candidates.clear();
        kvs.forEach(kv -> candidates.put(kv.key(), kv));
        reportChange();
    }

    /// Reports between revisions only, because a candidate that is deleted with the leader has
    /// never led.
    @Override
    public void onEvents(WatchBatch batch) {
        long revision = 0;
        for (WatchEvent event : batch.events()) {
            KeyValue kv = event.kv();
            if (kv.modRevision() != revision) {
                reportChange();
                revision = kv.modRevision();
            }
            switch (event.type()) {
                case PUT -> candidates.put(kv.key(), kv);
                case DELETE -> candidates.remove(kv.key());
            }
        }
        reportChange();
    }

    private void reportChange() {
        Optional<KeyValue> oldest =
                candidates.values().stream()
                        .filter(isCandidate)
                        .min(Comparator.comparingLong(KeyValue::createRevision));
        if (!reported || !oldest.equals(leader)) {
            reported = true;
            leader = oldest;
            onLeader.accept(oldest);
        }
    }

    @Override
    public void onError(StoreException error) {
        onError.accept(error);
    }
}
