package io.leme.store.apply;

import static io.leme.store.apply.StateUnderTest.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Command;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.Compact;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Envelope;
import io.leme.store.command.ExpireLease;
import io.leme.store.command.GrantLease;
import io.leme.store.command.MetaChange.BeginTimeline;
import io.leme.store.command.MetaChange.RaiseFormat;
import io.leme.store.command.Transaction;
import io.leme.store.command.codec.EnvelopeCodec;
import io.leme.store.consensus.LogPosition;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.Stamps;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.storage.Backend;
import io.leme.store.storage.Table;
import io.leme.store.storage.files.StateDirectory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// How format 3 begins, what it stores, and that its time never goes back.
final class ThirdFormatTest {
    private static final CommandAuthor ALICE = CommandAuthor.of("s", "alice", "", "", "", "");
    private static final String ALICE_HEX = "0c" + "0173" + "05616c696365" + "00000000";

    @TempDir private Path root;

    /// Released states hold these very bytes.
    @Test
    void theRowsAreFrozen() {
        try (var state = open(BackendKind.HEAP)) {
            state.useStamps();
            var deleteA = new DeleteRange(KeyInterval.single(Bytes.utf8("a")), false);
            state.applyAt(5, ALICE, put("a", "1"));
            state.applyAt(
                    6,
                    CommandAuthor.NONE,
                    new Transaction(List.of(), List.of(deleteA, put("b", "2")), List.of()));
            state.applyAt(7, CommandAuthor.NONE, put("c", "x".repeat(4_096)));

            assertThat(state.rows(Table.REVISIONS).values())
                    .map(ThirdFormatTest::hex)
                    .containsExactly(
                            "03054e" + ALICE_HEX + "00016102010031",
                            "0306d10100" + "010161",
                            "00016203010032",
                            "0307922200" + "0201630401008020");
            assertThat(hex(state.rows(Table.META).getOrDefault(StatePosition.KEY, Bytes.EMPTY)))
                    .isEqualTo("%016x".repeat(6).formatted(3L, 1L, 4L, -1L, 7L, 0x1112L));
        }
    }

    @Test
    void aStateOfAnEarlierFormatStoresNoTime() {
        try (var state = open(BackendKind.HEAP)) {
            state.apply(new RaiseFormat(2, List.of()));
            state.applyAt(5, ALICE, put("a", "1"));

            assertThat(state.rows(Table.REVISIONS).values())
                    .map(ThirdFormatTest::hex)
                    .containsExactly("00016102010031");
            assertThat(state.applier().position().hasTime()).isFalse();
        }
    }

    @Test
    void anEntryHasTheLatestTimeOfItsEnvelopesAndOfThoseBefore() {
        try (var state = open(BackendKind.HEAP)) {
            state.useStamps();
            state.apply(at(20, ALICE, put("a", "1")), at(30, CommandAuthor.NONE, put("b", "1")));
            state.applyAt(40, ALICE, new GrantLease(1, 60));
            state.applyAt(10, ALICE, put("a", "2", 1));
            state.apply(put("b", "of a member that has not seen the format yet"));
            state.applyAt(50, CommandAuthor.NONE, new ExpireLease(1, 1));

            assertThat(stamps(state))
                    .containsExactly("2 30 alice", "3 30 ", "4 40 alice", "5 40 ", "6 50 ");
        }
    }

    @Test
    void theTimeSurvivesACompactionARestartAndACheckpoint() {
        try (var ahead = open(BackendKind.ROCKSDB);
                var behind =
                        new StateUnderTest(root.resolve("behind"), BackendKind.ROCKSDB.factory())) {
            ahead.useStamps();
            ahead.applyAt(20, ALICE, put("a", "1"), put("a", "2"));
            ahead.applyAt(30, ALICE, new Compact(3));
            ahead.applier().compactionCompleted().join();
            ahead.reopen(root.resolve("state"));
            ahead.applier().checkpoint(root.resolve("copy"));
            behind.applier().receive(root.resolve("copy"));
            behind.applier().replace();

            ahead.applyAt(10, ALICE, put("a", "3"));
            behind.applier()
                    .apply(
                            new LogPosition(1, 3),
                            ByteBuffer.wrap(EnvelopeCodec.encode(at(10, ALICE, put("a", "3")))));

            assertThat(stamps(ahead)).containsExactly("3 20 alice", "4 30 alice");
            assertThat(behind.rows(Table.REVISIONS))
                    .hasSize(2)
                    .isEqualTo(ahead.rows(Table.REVISIONS));
        }
    }

    @Test
    void aRestoreKeepsTheTimeAndLeavesTheTimeline() {
        Path directory = root.resolve("state");
        StatePosition before;
        try (var state = open(BackendKind.HEAP)) {
            state.useStamps();
            state.applyAt(
                    20, ALICE, put("a", "1"), new BeginTimeline(0, 7), new BeginTimeline(0, 8));
            assertThat(state.applier().timeline()).isEqualTo(7);
            before = state.applier().position();
        }
        try (Backend closed =
                BackendKind.HEAP.factory().open(new StateDirectory(directory).current())) {
            new StateRestore(1_000, true).run(closed);
        }

        try (var restored = open(BackendKind.HEAP)) {
            assertThat(restored.applier().position())
                    .isEqualTo(new StatePosition(1, 1, 1_002, 1_002, 20, before.historyBytes()));
            assertThat(restored.applier().timeline()).isEqualTo(TimelineRow.NONE);
        }
    }

    private StateUnderTest open(BackendKind kind) {
        return new StateUnderTest(root.resolve("state"), kind.factory());
    }

    private static Envelope at(long timeMillis, CommandAuthor author, Command command) {
        return new Envelope(1, 1, timeMillis, List.of(command), List.of(author));
    }

    /// Revision, time and user of each stamp.
    private static List<String> stamps(StateUnderTest state) {
        try (ReadView view = state.applier().open()) {
            return LongStream.rangeClosed(1, view.revision())
                    .mapToObj(new Stamps(view)::of)
                    .flatMap(Optional::stream)
                    .map(stamp ->
                            stamp.revision()
                                    + " "
                                    + stamp.timeMillis()
                                    + " "
                                    + stamp.author().user())
                    .toList();
        }
    }

    private static String hex(Bytes row) {
        return HexFormat.of().formatHex(row.toArray());
    }
}
