package io.leme.store.apply;

import static io.leme.store.apply.FollowCommands.created;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.command.Command;
import io.leme.store.command.FollowChange;
import io.leme.store.command.FollowChange.Stage;
import io.leme.store.command.FollowChange.Unstage;
import io.leme.store.command.MemberAlarm;
import io.leme.store.command.MetaChange;
import io.leme.store.command.Result;
import io.leme.store.command.SourceNotes;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.error.StoreError;
import io.leme.store.storage.StateFormat;
import io.leme.store.storage.Table;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StagedSnapshotTest {
    private static final Stage ROWS =
            new Stage(0, new FollowChange.SnapshotRows(-1, List.of(created("new", 9, 0))));
    private static final Stage END = new Stage(1, new FollowChange.SnapshotEnd(9, -1, 0));
    private static final SourceNotes NOTES = SourceNotes.NONE.withRival(SourceNotes.Rival.FENCING);

    @TempDir private Path root;
    @AutoClose private StateUnderTest state;
    private FollowCommands leader;

    @BeforeEach
    void follow() {
        state = new StateUnderTest(root, BackendKind.ROCKSDB.factory());
        leader = new FollowCommands(state);
        leader.importAll(created("old", 2, 0));
        assertConflict(new FollowChange.Copy(FollowCommands.SESSION, ROWS));
        assertConflict(new FollowChange.Note(SourceNotes.NONE, NOTES));
        leader.accept(new MetaChange.RaiseFormat(StateFormat.STAGED_SNAPSHOTS, List.of()));
    }

    @Test
    void onlyAWholeSnapshotReplacesTheCopyAndNeitherARestartNorAnAlarmStopsIt() {
        assertConflict(dropKeys());
        assertConflict(new FollowChange.Copy(FollowCommands.SESSION, END));
        leader.copy(ROWS);
        assertConflict(dropKeys());
        leader.copy(END);
        assertThat(state.rows(Table.LIVE)).containsOnlyKeys(Bytes.utf8("old"));

        leader.accept(dropKeys());
        leader.copy(new Unstage());
        leader.accept(new SwitchAlarm(new MemberAlarm(1, MemberAlarm.Kind.NO_SPACE), true));
        state.reopen(root);
        assertConflict(dropKeys());
        leader.copy(new Unstage());

        assertThat(state.applier().isComplete()).isTrue();
        assertThat(state.rows(Table.LIVE)).containsOnlyKeys(Bytes.utf8("new"));
        assertThat(state.applier().source()).isEqualTo(SourceRow.NONE);
    }

    @Test
    void aForcedPromotionKeepsTheCopyAndItsStagedPartsAreDiscarded() {
        leader.copy(ROWS);
        leader.move(from -> from.forced(100, ""));
        leader.copy(new Unstage());

        assertThat(state.rows(Table.LIVE)).containsOnlyKeys(Bytes.utf8("old"));
        assertThat(state.rows(Table.META))
                .doesNotContainKey(Bytes.utf8("staged/" + "\0".repeat(8)));
    }

    @Test
    void notesAndPartsKeepTheirLayout() {
        leader.accept(new FollowChange.Note(SourceNotes.NONE, NOTES));
        leader.copy(new Stage(0, new FollowChange.SnapshotEnd(9, 8, 7)));
        state.reopen(root);

        assertConflict(new FollowChange.Note(SourceNotes.NONE, SourceNotes.NONE));
        assertThat(state.rows(Table.META))
                .containsEntry(
                        Bytes.utf8("source"), hex("00".repeat(13) + "01" + "00".repeat(9) + "01"))
                .containsEntry(Bytes.utf8("staged/" + "\0".repeat(8)), hex("02090807"));
    }

    private static Bytes hex(String text) {
        return Bytes.wrap(HexFormat.of().parseHex(text));
    }

    private Command dropKeys() {
        return new FollowChange.Transition(leader.current(), leader.current().importing());
    }

    private void assertConflict(Command command) {
        assertThat(state.apply(command))
                .containsExactly(new Result.Rejected(StoreError.FOLLOW_CONFLICT));
    }
}
