package io.leme.store.apply;

import static io.leme.store.apply.FollowCommands.SESSION;
import static io.leme.store.apply.FollowCommands.created;
import static io.leme.store.apply.FollowCommands.version;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Fence;
import io.leme.store.command.FollowChange;
import io.leme.store.command.KeyVersion;
import io.leme.store.command.MetaChange;
import io.leme.store.command.Range;
import io.leme.store.command.Result;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.error.StoreError;
import io.leme.store.storage.Backend;
import io.leme.store.storage.BackendFactory;
import io.leme.store.storage.Batch;
import io.leme.store.storage.Table;
import io.leme.store.storage.files.StateDirectory;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The steps of a standby that take more than one batch: discarding the keys, and a revision in
/// parts.
final class FollowerRecoveryTest {
    private static final BackendFactory BACKENDS = BackendKind.ROCKSDB.factory();

    @TempDir private Path root;
    @TempDir private Path other;
    @AutoClose private StateUnderTest state;
    private FollowCommands leader;

    @BeforeEach
    void follow() {
        state = new StateUnderTest(root, BACKENDS);
        leader = new FollowCommands(state);
        leader.importAll(created("a", 2, 0));
    }

    @Test
    void aNewImportLeavesNothingOfTheOldHistory() {
        fillAllTables();
        leader.accept(new MetaChange.BeginTimeline(0, 7));
        assertThat(state.applier().timeline()).isEqualTo(7);
        leader.part(created("part", 7, 0));

        leader.beginImport();

        assertThat(state.observer().calls).containsExactly("broken", "followed", "applied");
        assertThat(state.applier().timeline()).isZero();
        assertCleared();
    }

    @Test
    void aResetThatACrashHasPreventedIsMadeAtTheNextStart() {
        fillAllTables();
        var due = new FollowRow(leader.current().importing(), 0, true);
        state.close();
        try (Backend engine = BACKENDS.open(new StateDirectory(root).current())) {
            Batch batch = engine.newBatch();
            batch.put(Table.META, FollowRow.KEY, due.toRow());
            engine.write(batch);
            engine.flush();
        }

        state.openAfterCrash(root);

        assertCleared();
        leader.copy(new FollowChange.SnapshotRows(-1, List.of(created("new", 2, 0))));
        state.reopen(root);
        assertThat(state.rows(Table.LIVE)).containsOnlyKeys(Bytes.utf8("new"));
    }

    @Test
    void rowsThatTheResetWouldDiscardAreRefused() {
        var rows = new FollowChange.SnapshotRows(-1, List.of(created("new", 2, 0)));

        assertThat(
                        state.apply(
                                new FollowChange.Transition(
                                        leader.current(), leader.current().importing()),
                                new FollowChange.Copy(SESSION, rows)))
                .endsWith(new Result.Rejected(StoreError.FOLLOW_CONFLICT));
    }

    @Test
    void noCacheKeepsAKeyOfTheOldHistory() {
        leader.events(version("a", 2, 3, 2, 0, 0));
        // Reads are cached only if they reach the engine.
        state.applier().defragment();
        for (int read = 0; read < 10; read++) {
            assertThat(state.get("a").kvs()).hasSize(1);
        }

        leader.importAll(created("b", 9, 0));

        assertThat(state.get("a").kvs()).isEmpty();
        leader.events(created("a", 10, 0));
    }

    @Test
    void readersSeeNoPartOfARevision() {
        Result.Ranged before = state.range(Range.of(KeyInterval.EVERYTHING));
        leader.part(KeyVersion.deletion(Bytes.utf8("a"), 3, 0), created("b", 3, 1));
        // Both would otherwise publish a new snapshot.
        state.apply();
        state.applier().defragment();

        assertThat(state.applier().isComplete()).isTrue();
        assertThat(state.range(Range.of(KeyInterval.EVERYTHING))).isEqualTo(before);

        leader.events(created("c", 3, 2));
        assertThat(state.observer().calls).containsExactly("skipped", "followed", "applied");
        assertThat(state.revisions()).isEmpty();
        assertThat(state.range(Range.of(KeyInterval.EVERYTHING)).kvs())
                .containsExactly(created("b", 3, 1).kv(), created("c", 3, 2).kv());
    }

    /// A transaction may put a key and then delete it with an open-ended range.
    @Test
    void aKeyThatOnePartPutsAndTheNextDeletesKeepsItsPast() {
        leader.part(version("a", 2, 3, 2, 0, 0));
        leader.events(KeyVersion.deletion(Bytes.utf8("a"), 3, 1));

        var before = Range.of(KeyInterval.EVERYTHING).atRevision(2);
        assertThat(state.range(before).kvs()).containsExactly(created("a", 2, 0).kv());
    }

    @Test
    void aRevisionGoesOnAfterARestartAndOnAMemberThatGetsACheckpoint() {
        leader.part(created("b", 3, 0));
        Path checkpoint = other.resolve("checkpoint");
        long index = state.applier().checkpoint(checkpoint).index();
        state.reopen(root);
        try (var member = new StateUnderTest(other.resolve("member"), BACKENDS)) {
            LongStream.rangeClosed(0, index).forEach(_ -> member.apply());
            member.applier().receive(checkpoint);
            member.applier().replace();
            assertThat(member.observer().calls).endsWith("broken", "followed", "replaced");

            for (StateUnderTest each : List.of(state, member)) {
                assertThat(each.applier().isComplete()).isFalse();
                new FollowCommands(each).events(created("c", 3, 1));
                assertThat(each.applier().isComplete()).isTrue();
                assertThat(each.range(Range.of(KeyInterval.EVERYTHING)).count()).isEqualTo(3);
            }
            assertThat(member.applier().stateHash()).isEqualTo(state.applier().stateHash());
        }
    }

    @Test
    void aRestoredStateHasNeitherASourceNorAFence() {
        leader.promote();
        leader.accept(new SwitchAlarm(Fence.initial(-1).next().alarm(), true));

        try (Backend copy = checkpoint("fenced")) {
            StateRestore.DEFAULT.run(copy);

            assertThat(FollowRow.read(copy)).isEqualTo(FollowRow.NONE);
            assertThat(AlarmTable.all(copy)).isEmpty();
        }
    }

    @Test
    void anIncompleteStateIsNotRestored() {
        leader.part(created("b", 3, 0));
        try (Backend copy = checkpoint("part")) {
            assertThatThrownBy(() -> StateRestore.DEFAULT.run(copy))
                    .hasMessageContaining("standby");
        }
        leader.beginImport();
        try (Backend copy = checkpoint("import")) {
            assertThatThrownBy(() -> StateRestore.DEFAULT.run(copy))
                    .hasMessageContaining("standby");
        }
    }

    private Backend checkpoint(String name) {
        state.applier().checkpoint(other.resolve(name));
        return BACKENDS.open(other.resolve(name));
    }

    /// Includes a key and a lease above the range that is deleted at once.
    private void fillAllTables() {
        String large = "v".repeat(5_000);
        var highest =
                new VersionedKeyValue(Bytes.fixed64(-1).successor(), Bytes.EMPTY, 3, 3, 1, -1);
        leader.events(
                new KeyVersion(highest, 0, false),
                version("a", 2, 4, 2, 7, 0),
                created(large, 5, 0),
                KeyVersion.deletion(Bytes.utf8(large), 6, 0));
        leader.copy(new FollowChange.Compaction(4));
        state.apply(new MetaChange.SetTimeBack(1));
        state.applier().compactionCompleted().join();
        assertThat(Table.values()).noneMatch(table -> state.rows(table).isEmpty());
    }

    private void assertCleared() {
        assertThat(Table.values())
                .filteredOn(table -> !state.rows(table).isEmpty())
                .containsExactly(Table.META);
        assertThat(state.rows(Table.META).keySet())
                .map(Bytes::toUtf8)
                .isSubsetOf("follow", "format", "lineage", "position", "timeline");
        assertThat(state.applier().revision()).isEqualTo(1);
        assertThat(state.applier().position().compactRevision()).isEqualTo(-1);
        assertThat(state.applier().follow()).isEqualTo(new FollowRow(leader.current(), 0, false));
    }
}
