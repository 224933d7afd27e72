package io.leme.store.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.command.Command;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.Fence;
import io.leme.store.command.FollowChange;
import io.leme.store.command.FollowState;
import io.leme.store.command.KeyVersion;
import io.leme.store.command.MetaChange;
import io.leme.store.command.Result;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.storage.StateFormat;
import java.util.List;
import java.util.function.UnaryOperator;

/// What the leader of a standby proposes. Each method requires that its commands are accepted.
public record FollowCommands(StateUnderTest state) {
    static final long SESSION = 11;
    private static final long TIME_MILLIS = 1_000;

    /// The first version of a key, whose value is its name.
    static KeyVersion created(String key, long revision, long sub) {
        return version(key, revision, revision, 1, 0, sub);
    }

    static KeyVersion version(
            String key, long create, long mod, long version, long lease, long sub) {
        Bytes name = Bytes.utf8(key);
        return new KeyVersion(
                new VersionedKeyValue(name, name, create, mod, version, lease), sub, false);
    }

    FollowState current() {
        return state.applier().follow().state();
    }

    void raiseFormat() {
        accept(new MetaChange.RaiseFormat(StateFormat.FOLLOWING, List.of()));
    }

    public void beginImport() {
        raiseFormat();
        move(from -> from.withSession(SESSION).withFence(Fence.initial(0)).importing());
    }

    /// Imports a snapshot that was never compacted.
    void importAll(KeyVersion... rows) {
        beginImport();
        copy(new FollowChange.SnapshotRows(-1, List.of(rows)));
        copy(new FollowChange.SnapshotEnd(rows[rows.length - 1].revision(), -1, 0));
    }

    void events(KeyVersion... events) {
        copy(new FollowChange.Events(List.of(events), true));
    }

    void part(KeyVersion... events) {
        copy(new FollowChange.Events(List.of(events), false));
    }

    public void promote() {
        move(FollowState::promoting);
        move(from -> from.promoted(state.applier().revision(), ""));
    }

    void move(UnaryOperator<FollowState> change) {
        accept(new FollowChange.Transition(current(), change.apply(current())));
    }

    public void copy(FollowChange.Content content) {
        accept(new FollowChange.Copy(SESSION, content));
    }

    /// Afterwards the observer has only the calls for this entry.
    void accept(Command command) {
        state.observer().calls.clear();
        assertThat(state.applyAt(TIME_MILLIS, CommandAuthor.NONE, command))
                .singleElement()
                .isNotInstanceOf(Result.Rejected.class);
    }
}
