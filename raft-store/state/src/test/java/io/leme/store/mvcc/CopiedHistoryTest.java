package io.leme.store.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.apply.BackendKind;
import io.leme.store.apply.FollowCommands;
import io.leme.store.apply.StateUnderTest;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Command;
import io.leme.store.command.FollowChange;
import io.leme.store.command.GrantLease;
import io.leme.store.command.KeyVersion;
import io.leme.store.command.Range;
import io.leme.store.command.Result;
import io.leme.store.lease.Lease;
import io.leme.store.mvcc.hash.HashKvCalculator;
import io.leme.store.mvcc.hash.KeyBucketRow;
import io.leme.store.mvcc.hash.KeyBucketScan;
import io.leme.store.mvcc.revision.Event;
import io.leme.store.mvcc.revision.RevisionEvents;
import io.leme.store.storage.Table;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A standby gets a random history as snapshots and as events in random batches, and then has to
/// read and hash like its source.
final class CopiedHistoryTest {
    /// The events of the source, by revision.
    private final NavigableMap<Long, List<KeyVersion>> events = new TreeMap<>();

    @TempDir private Path sourceRoot;
    @TempDir private Path root;
    private Random random;
    private RandomCommands commands;
    private StateUnderTest source;
    private StateUnderTest follower;
    private FollowCommands leader;

    @AfterEach
    void close() {
        source.close();
        follower.close();
    }

    @ParameterizedTest
    @CsvSource({"HEAP, false, 1", "HEAP, true, 2", "ROCKSDB, false, 3"})
    void aFollowerEqualsItsSource(BackendKind kind, boolean longerRetention, long seed) {
        random = new Random(Long.getLong("leme.seed", 0) + seed);
        commands = new RandomCommands(random, true);
        source = new StateUnderTest(sourceRoot, BackendKind.HEAP.factory());
        follower = new StateUnderTest(root, kind.factory());
        leader = new FollowCommands(follower);
        for (int round = 0; round < 100; round++) {
            changeSource();
            if (round % 25 == 0) {
                copySnapshot();
            } else {
                copyEvents();
                copyLeases();
            }
            if (!longerRetention && compacted(source) > compacted(follower)) {
                leader.copy(new FollowChange.Compaction(compacted(source)));
                follower.applier().compactionCompleted().join();
            }
            assertEqual("round " + round);
        }
        assertThat(compacted(follower) < compacted(source)).isEqualTo(longerRetention);

        if (longerRetention) {
            leader.copy(new FollowChange.Compaction(compacted(source)));
        }
        leader.promote();
        for (int i = 0; i < 50; i++) {
            Command command = commands.command(source.applier().revision());
            assertThat(follower.apply(command)).isEqualTo(source.apply(command));
        }
        assertThat(follower.applier().stateHash().hash())
                .isEqualTo(source.applier().stateHash().hash());
    }

    private void changeSource() {
        for (int i = random.nextInt(16); i >= 0; i--) {
            source.apply(commands.command(source.applier().revision()));
        }
        for (RevisionEvents revision : source.revisions()) {
            List<KeyVersion> versions = new ArrayList<>();
            for (Event event : revision.events()) {
                versions.add(
                        new KeyVersion(
                                event.kv(), versions.size(), event.kind() == Event.Kind.DELETE));
            }
            events.put(revision.revision(), versions);
        }
        source.revisions().clear();
    }

    private void copySnapshot() {
        leader.beginImport();
        copyLeases();
        List<KeyVersion> rows = new ArrayList<>();
        if (random.nextBoolean()) {
            // As from an etcd that has not yet removed what it has compacted.
            events.values().forEach(rows::addAll);
        } else {
            try (ReadView view = source.applier().open()) {
                new KeyBucketScan(view.rows(), source.applier().position())
                        .all(row -> rows.add(eventOf(row)));
            }
        }
        batches(rows, 40)
                .forEach(batch -> send(new FollowChange.SnapshotRows(compacted(source), batch)));
        send(new FollowChange.SnapshotEnd(source.applier().revision(), compacted(source), 0));
    }

    private KeyVersion eventOf(KeyBucketRow row) {
        ByteBuffer key = row.key().toBuffer().slice();
        return Objects.requireNonNull(events.get(key.getLong(0)))
                .get((int) key.getLong(Long.BYTES + 1));
    }

    private void copyEvents() {
        var missing = List.copyOf(events.tailMap(follower.applier().revision(), false).values());
        for (List<List<KeyVersion>> revisions : batches(missing, 3)) {
            List<KeyVersion> all = revisions.stream().flatMap(List::stream).toList();
            for (List<KeyVersion> part : revisions.size() == 1 ? batches(all, 2) : List.of(all)) {
                send(new FollowChange.Events(part, part.getLast().equals(all.getLast())));
            }
        }
    }

    private void copyLeases() {
        List<Lease> leases = source.leases();
        List<Long> ended = new ArrayList<>(follower.leases().stream().map(Lease::id).toList());
        ended.removeAll(leases.stream().map(Lease::id).toList());
        send(
                new FollowChange.Leases(
                        leases.stream()
                                .map(lease -> new GrantLease(lease.id(), lease.ttlSeconds()))
                                .toList(),
                        ended));
    }

    private <T> List<List<T>> batches(List<T> all, int maxSize) {
        return all.stream().gather(Gatherers.windowFixed(1 + random.nextInt(maxSize))).toList();
    }

    private void send(FollowChange.Content content) {
        leader.copy(content);
        if (random.nextInt(100) == 0) {
            follower.reopen(root);
        }
    }

    private void assertEqual(String where) {
        assertThat(follower.leases()).as(where).isEqualTo(source.leases());
        assertThat(follower.rows(Table.LEASE_KEYS))
                .as(where)
                .isEqualTo(source.rows(Table.LEASE_KEYS));
        try (ReadView theirs = source.applier().open();
                ReadView ours = follower.applier().open()) {
            long last = theirs.revision();
            long first = Math.max(1, theirs.compactRevision());
            var hashes = new HashKvCalculator(ours.rows(), source.applier().position());
            for (long revision = first; revision <= last; revision++) {
                assertThat(ranges(ours, revision))
                        .as("%s, revision %d", where, revision)
                        .isEqualTo(ranges(theirs, revision));
            }
            for (long revision : List.of(first, random.nextLong(first, last + 1), last)) {
                assertThat(hashes.upTo(revision))
                        .as("%s, hash at %d", where, revision)
                        .isEqualTo(theirs.hashKv(revision));
            }
            assertThat(ours.history(_ -> true, first + 1, last, 1_000, true))
                    .as(where)
                    .isEqualTo(theirs.history(_ -> true, first + 1, last, 1_000, true));
        }
    }

    /// All keys, and their count alone, which has another path.
    private static List<Result.Ranged> ranges(ReadView view, long revision) {
        return Stream.of(false, true)
                .map(countOnly ->
                        new Range(
                                KeyInterval.EVERYTHING,
                                0,
                                revision,
                                Range.SortOrder.NONE,
                                Range.SortTarget.KEY,
                                false,
                                countOnly,
                                Range.RevisionBounds.NONE))
                .map(view::range)
                .toList();
    }

    private static long compacted(StateUnderTest state) {
        return state.applier().position().compactRevision();
    }
}
