package io.leme.store.offline.prefix;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.lease.LeaseReader;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/// Plans and writes the changes that make the keys under a prefix as they are in a state.
public final class PrefixRestore {
    /// Within etcd's default limits of a transaction: 128 operations, nested ones included, and 1.5
    /// MiB. A larger value goes alone.
    private static final int MAX_BATCH_KEYS = 64;

    private static final int MAX_BATCH_BYTES = 512 << 10;

    private final Reader state;
    private final TargetStore target;
    private final Request request;
    private final Path plan;

    /// The time to live of each lease in the state.
    private final Map<Long, Long> ttlSeconds = new HashMap<>();

    /// Whether the store has them, for those that keys of the plan use.
    private final Map<Long, Boolean> liveLeases = new HashMap<>();

    private long plannedWrites;
    private long written;

    /// @param deletesNewer whether keys that the state lacks are deleted
    /// @param regrantsLeases whether leases that have ended are granted again, for their keys
    public record Request(Bytes prefix, boolean deletesNewer, boolean regrantsLeases) {}

    /// Takes the keys of a plan.
    @FunctionalInterface
    public interface PlanListener {
        /// @param liveLease that holds the key in the store now; 0 for none
        void accept(Bytes key, KeyAction action, long liveLease);
    }

    /// @param plan a file that is created
    public PrefixRestore(Reader state, TargetStore target, Request request, Path plan) {
        this.state = state;
        this.target = target;
        this.request = request;
        this.plan = plan;
        new LeaseReader(state).forEach(lease -> ttlSeconds.put(lease.id(), lease.ttlSeconds()));
    }

    /// Compares state and store, and changes nothing.
    ///
    /// @param listener gets each key of either, in order
    public void plan(PlanListener listener) throws IOException {
        KeyInterval range = KeyInterval.ofPrefix(request.prefix());
        var live = new LiveKeys(target, range);
        try (Cursor old = state.cursor(Table.LIVE, range.from(), range.upperBound().orElse(null));
                var steps =
                        new DataOutputStream(
                                new BufferedOutputStream(Files.newOutputStream(plan)))) {
            while (old.next()) {
                Bytes key = old.key();
                planNewer(live, Optional.of(key), steps, listener);
                Optional<VersionedKeyValue> now = live.takeIf(key::equals);
                KeyAction action = compare(StoredVersion.of(old.value(), state), now);
                add(steps, key, action, now.map(VersionedKeyValue::modRevision).orElse(0L));
                listener.accept(key, action, now.map(VersionedKeyValue::lease).orElse(0L));
            }
            planNewer(live, Optional.empty(), steps, listener);
        }
    }

    /// Plans the keys of the store before `until`, which the state lacks.
    private void planNewer(
            LiveKeys live, Optional<Bytes> until, DataOutputStream steps, PlanListener listener)
            throws IOException {
        KeyAction action = request.deletesNewer() ? KeyAction.DELETE : KeyAction.KEEP_NEWER;
        Predicate<Bytes> before = key -> until.isEmpty() || key.compareTo(until.get()) < 0;
        for (var now = live.takeIf(before); now.isPresent(); now = live.takeIf(before)) {
            add(steps, now.get().key(), action, now.get().modRevision());
            listener.accept(now.get().key(), action, now.get().lease());
        }
    }

    private KeyAction compare(StoredVersion old, Optional<VersionedKeyValue> now)
            throws IOException {
        if (now.isPresent()
                && now.get().lease() == old.lease()
                && now.get().value().equals(old.value())) {
            return KeyAction.UNCHANGED;
        }
        if (!request.regrantsLeases() && hasEnded(old.lease())) {
            return KeyAction.SKIP_EXPIRED;
        }
        return now.isPresent() ? KeyAction.UPDATE : KeyAction.CREATE;
    }

    private boolean hasEnded(long lease) throws IOException {
        if (lease != 0 && !liveLeases.containsKey(lease)) {
            liveLeases.put(lease, target.hasLease(lease));
        }
        return !liveLeases.getOrDefault(lease, true);
    }

    private void add(DataOutputStream steps, Bytes key, KeyAction action, long modRevision)
            throws IOException {
        if (action.writes()) {
            steps.writeLong(modRevision);
            steps.writeInt(key.length());
            steps.write(key.unsafeArray());
            steps.writeBoolean(action == KeyAction.DELETE);
            plannedWrites++;
        }
    }

    public long plannedWrites() {
        return plannedWrites;
    }

    /// How many writes of the plan are known to have happened.
    public long written() {
        return written;
    }

    /// Carries out the plan, in several transactions.
    ///
    /// @param leftOut gets each key that was not written, with the reason
    public void carryOut(BiConsumer<Bytes, TargetStore.Outcome> leftOut) throws IOException {
        List<TargetStore.GuardedWrite> batch = new ArrayList<>();
        long batchBytes = 0;
        try (var steps = new DataInputStream(new BufferedInputStream(Files.newInputStream(plan)))) {
            for (long left = plannedWrites; left > 0; left--) {
                TargetStore.GuardedWrite write = read(steps);
                long bytes = 2L * write.key().length() + write.value().map(Bytes::length).orElse(0);
                if (batch.size() == MAX_BATCH_KEYS || batchBytes + bytes > MAX_BATCH_BYTES) {
                    send(batch, leftOut);
                    batchBytes = 0;
                }
                batch.add(write);
                batchBytes += bytes;
            }
        }
        send(batch, leftOut);
    }

    private TargetStore.GuardedWrite read(DataInputStream steps) throws IOException {
        long modRevision = steps.readLong();
        Bytes key = Bytes.wrap(steps.readNBytes(steps.readInt()));
        if (steps.readBoolean()) {
            return new TargetStore.GuardedWrite(key, modRevision, Optional.empty(), 0);
        }
        Bytes row = Objects.requireNonNull(state.get(Table.LIVE, key));
        StoredVersion old = StoredVersion.of(row.toBuffer(), state);
        return new TargetStore.GuardedWrite(
                key, modRevision, Optional.of(old.value()), old.lease());
    }

    /// Empties the batch.
    private void send(
            List<TargetStore.GuardedWrite> batch, BiConsumer<Bytes, TargetStore.Outcome> leftOut)
            throws IOException {
        if (batch.isEmpty()) {
            return;
        }
        for (TargetStore.GuardedWrite write : batch) {
            if (request.regrantsLeases() && hasEnded(write.lease())) {
                target.grantLease(
                        write.lease(), Objects.requireNonNull(ttlSeconds.get(write.lease())));
                liveLeases.put(write.lease(), true);
            }
        }
        List<TargetStore.Outcome> outcomes = target.write(List.copyOf(batch));
        for (int i = 0; i < batch.size(); i++) {
            if (outcomes.get(i) == TargetStore.Outcome.WRITTEN) {
                written++;
            } else {
                leftOut.accept(batch.get(i).key(), outcomes.get(i));
            }
        }
        batch.clear();
    }

    /// The keys of a range in the running store, in order, read a page at a time. Each page is of
    /// the store's latest revision, so a compaction can't end a long comparison.
    static final class LiveKeys {
        private final TargetStore store;
        private final Deque<VersionedKeyValue> page = new ArrayDeque<>();
        private KeyInterval rest;
        private boolean ended;

        LiveKeys(TargetStore store, KeyInterval range) {
            this.store = store;
            this.rest = range;
        }

        /// Takes the next key, if there is one and it is wanted.
        Optional<VersionedKeyValue> takeIf(Predicate<Bytes> wanted) throws IOException {
            if (page.isEmpty() && !ended) {
                page.addAll(store.firstKeys(rest));
                ended = page.isEmpty();
                if (!ended) {
                    rest = new KeyInterval(page.getLast().key().successor(), rest.end());
                }
            }
            return !ended && wanted.test(page.getFirst().key())
                    ? Optional.of(page.remove())
                    : Optional.empty();
        }
    }
}
