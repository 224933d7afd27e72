package io.leme.store.apply;

import static io.leme.store.apply.FollowCommands.SESSION;
import static io.leme.store.apply.FollowCommands.created;
import static io.leme.store.apply.FollowCommands.version;
import static io.leme.store.apply.StateUnderTest.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.auth.AuthState;
import io.leme.store.auth.AuthTable;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.AuthChange;
import io.leme.store.command.CallerCommand;
import io.leme.store.command.Command;
import io.leme.store.command.Compact;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.ExpireLease;
import io.leme.store.command.Fence;
import io.leme.store.command.FollowChange;
import io.leme.store.command.FollowChange.Copy;
import io.leme.store.command.FollowChange.Events;
import io.leme.store.command.FollowChange.Leases;
import io.leme.store.command.FollowChange.Transition;
import io.leme.store.command.FollowState;
import io.leme.store.command.GrantLease;
import io.leme.store.command.KeyVersion;
import io.leme.store.command.Login;
import io.leme.store.command.MemberAlarm;
import io.leme.store.command.MetaChange;
import io.leme.store.command.Range;
import io.leme.store.command.Result;
import io.leme.store.command.RevokeLease;
import io.leme.store.command.RolePermission;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.command.Transaction;
import io.leme.store.error.StoreError;
import io.leme.store.lease.Lease;
import io.leme.store.mvcc.ReadView;
import io.leme.store.storage.StateFormat;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class FollowExecutorTest {
    private static final MemberAlarm FENCE = Fence.initial(-1).next().alarm();

    @AutoClose private StateUnderTest state;
    private FollowCommands leader;

    @BeforeEach
    void open(@TempDir Path root) {
        state = new StateUnderTest(root, BackendKind.HEAP.factory());
        leader = new FollowCommands(state);
    }

    @Test
    void onlyAnEmptyClusterOfFormatFiveBeginsToFollow() {
        state.apply(new MetaChange.RaiseFormat(StateFormat.TIME_LIMITS, List.of()));
        assertConflict(FollowState::importing);

        leader.raiseFormat();
        leader.accept(put("own", "1"));
        assertConflict(FollowState::importing);
        assertConflict(from -> from.forced(100, ""));
        assertRefused(new Copy(0, events(created("a", 3, 0))), StoreError.FOLLOW_CONFLICT);
    }

    @Test
    void anImportEndsOnlyWithItsSnapshot() {
        leader.beginImport();
        assertThat(state.applier().isComplete()).isFalse();
        assertConflict(FollowState::promoting);
        assertConflict(from -> from.imported(0));
        assertConflict(from -> from.forced(100, ""));
        assertConflict(events(created("a", 2, 0)));

        leader.copy(new FollowChange.SnapshotEnd(9, 8, 7));
        assertThat(state.observer().calls).containsExactly("broken", "followed", "applied");
        assertThat(state.applier().isComplete()).isTrue();
        assertThat(leader.current().source().bumpRevision()).isEqualTo(7);
        assertConflict(new FollowChange.SnapshotRows(8, List.of(created("a", 9, 0))));
        assertConflict(new FollowChange.SnapshotEnd(10, 8, 0));
        assertConflict(events());
    }

    @Test
    void aFormerSessionChangesNothing() {
        leader.importAll(created("a", 2, 0));
        FollowState former = leader.current();
        leader.move(from -> from.withSession(SESSION + 1));

        assertConflict(events(created("b", 3, 0)));
        assertConflict(new Leases(List.of(new GrantLease(1, 5)), List.of()));
        assertRefused(new Transition(former, former.importing()), StoreError.FOLLOW_CONFLICT);
    }

    static Stream<Command> changesOfTheSource() {
        return Stream.of(
                put("a", "2"),
                new CallerCommand("root", 1, put("a", "2")),
                new DeleteRange(KeyInterval.EVERYTHING, false),
                new Transaction(List.of(), List.of(put("a", "2")), List.of()),
                new Compact(2),
                new GrantLease(8, 5),
                new RevokeLease(7),
                new ExpireLease(7, 1),
                new AuthChange.AddRole("r"),
                new CallerCommand("root", 1, new SwitchAlarm(FENCE, true)));
    }

    @ParameterizedTest
    @MethodSource("changesOfTheSource")
    void aFollowerMakesNoChangeOfItsOwnUntilItIsPromoted(Command command) {
        leader.beginImport();
        assertRefused(command, StoreError.FOLLOWER);
        leader.importAll(created("a", 2, 0));
        leader.events(version("b", 3, 3, 1, 7, 0));
        assertRefused(command, StoreError.FOLLOWER);
        leader.move(FollowState::promoting);
        assertRefused(command, StoreError.FOLLOWER);

        leader.move(from -> from.promoted(3, ""));
        leader.accept(command);
    }

    static Stream<Named<KeyVersion>> misfits() {
        return Stream.of(
                Named.of("a missing revision", created("c", 5, 0)),
                Named.of("a repeated revision", created("c", 3, 0)),
                Named.of("a missing event", created("c", 3, 2)),
                Named.of("a missing first event", created("c", 4, 1)),
                Named.of("a stored key created again", created("a", 4, 0)),
                Named.of("a new key created again", created("b", 4, 0)),
                Named.of("a missing version", version("a", 2, 4, 3, 0, 0)),
                Named.of("another create revision", version("a", 3, 4, 2, 0, 0)),
                Named.of("an update of an unknown key", version("c", 2, 4, 2, 0, 0)),
                Named.of(
                        "a deletion of an unknown key",
                        KeyVersion.deletion(Bytes.utf8("c"), 4, 0)));
    }

    @ParameterizedTest
    @MethodSource("misfits")
    void anEventOfAnotherHistoryIsRefusedWithItsWholeBatch(KeyVersion misfit) {
        leader.importAll(created("a", 2, 0));
        KeyVersion fitting = version("b", 3, 3, 1, 7, 0);

        assertRefused(new Copy(SESSION, events(fitting, misfit)), StoreError.CORRUPT);

        leader.events(fitting);
        assertRefused(new Copy(SESSION, events(misfit)), StoreError.CORRUPT);
    }

    @Test
    void aPromotionNeedsItsOwnAttemptAndTheLastRevision() {
        leader.importAll(created("a", 2, 0));
        assertConflict(from -> from.promoted(2, ""));
        leader.move(FollowState::promoting);
        FollowState aborted = leader.current();
        leader.move(from -> from.aborted(""));
        leader.move(FollowState::promoting);
        assertRefused(new Transition(aborted, aborted.promoted(2, "")), StoreError.FOLLOW_CONFLICT);
        assertConflict(from -> from.promoted(1, ""));
        assertConflict(from -> from.promoted(3, ""));

        leader.move(from -> from.promoted(2, ""));
        assertThat(state.observer().calls).containsExactly("followed", "applied");
        assertConflict(events(created("late", 3, 0)));
        assertConflict(FollowState::importing);
    }

    @Test
    void onlyTheNextPartFollowsAPartOfARevision() {
        leader.importAll(created("a", 2, 0));
        leader.part(created("b", 3, 0));
        leader.move(FollowState::promoting);

        assertConflict(from -> from.promoted(2, ""));
        for (KeyVersion other :
                List.of(created("c", 3, 0), created("c", 3, 2), created("c", 4, 0))) {
            assertRefused(new Copy(SESSION, events(other)), StoreError.CORRUPT);
        }
        leader.copy(new FollowChange.Compaction(2));

        leader.events(created("c", 3, 1));
        assertThat(state.range(Range.of(KeyInterval.EVERYTHING)).count()).isEqualTo(3);
        assertThat(state.applier().position().compactRevision()).isEqualTo(-1);
    }

    @Test
    void aForcedPromotionSkipsRevisionsAndCompactsThem() {
        leader.importAll(created("a", 2, 0));
        leader.part(created("b", 3, 0));
        assertConflict(from -> from.forced(3, ""));

        leader.move(from -> from.forced(100, ""));

        assertThat(state.observer().calls).containsExactly("broken", "followed", "applied");
        assertThat(state.applier().position().compactRevision()).isEqualTo(100);
        leader.accept(put("b", "b"));
        assertThat(state.get("b").kvs()).containsExactly(version("b", 3, 101, 2, 0, 0).kv());
    }

    @Test
    void aDemotionNeedsAFenceAndRemovesNoOtherAlarm() {
        var damage = new MemberAlarm(5, MemberAlarm.Kind.CORRUPT);
        leader.raiseFormat();
        leader.accept(put("a", "a"));
        leader.accept(new SwitchAlarm(damage, true));
        assertConflict(from -> from.demoted(2));
        leader.accept(new SwitchAlarm(FENCE, true));
        assertConflict(from -> from.demoted(1));

        leader.move(from -> from.withSession(SESSION).demoted(2));

        assertThat(state.applier().alarms()).containsExactly(damage);
        leader.accept(new SwitchAlarm(damage, false));
        assertRefused(put("a", "own"), StoreError.FOLLOWER);
        leader.events(version("a", 2, 3, 2, 0, 0));
    }

    @Test
    void withoutSpaceAFollowerStillCompactsAndAborts() {
        leader.importAll(created("a", 2, 0));
        leader.move(FollowState::promoting);
        leader.accept(new SwitchAlarm(new MemberAlarm(5, MemberAlarm.Kind.NO_SPACE), true));

        assertRefused(new Copy(SESSION, events(created("b", 3, 0))), StoreError.NO_SPACE);
        leader.copy(new FollowChange.Compaction(2));
        leader.move(from -> from.aborted(""));
    }

    @Test
    void aLeaseExistsAtLeastAsLongAsItsKeys() {
        leader.importAll(created("a", 2, 0));
        leader.events(version("b", 3, 3, 1, 7, 0));
        assertThat(state.leases()).extracting(Lease::id).containsExactly(7L);
        leader.copy(new Leases(List.of(new GrantLease(7, 5)), List.of()));
        assertThat(state.observer().calls).contains("granted 7 5");

        var ended = new Leases(List.of(), List.of(7L));
        leader.events(version("b", 3, 4, 2, 7, 0));
        leader.copy(ended);
        assertThat(state.leases()).containsExactly(new Lease(7, 5));

        leader.events(KeyVersion.deletion(Bytes.utf8("b"), 5, 0));
        leader.copy(ended);
        assertThat(state.leases()).isEmpty();
        assertThat(state.observer().calls).contains("revoked 7");
    }

    @Test
    void copiedUsersLoseTheirTokensAsAtTheSource() {
        leader.importAll(created("a", 2, 0));
        assertThat(
                        loggedOutBy(
                                new AuthChange.AddUser("root", "1"),
                                new AuthChange.AddRole("root"),
                                new AuthChange.GrantRole("root", "root"),
                                new AuthChange.AddUser("ann", "2"),
                                new AuthChange.AddUser("bob", "3"),
                                new AuthChange.Enable()))
                .isEmpty();

        assertThat(loggedOutBy(new AuthChange.AddRole("r"), new AuthChange.GrantRole("ann", "r")))
                .isEmpty();
        assertThat(loggedOutBy(new AuthChange.ChangePassword("ann", "4")))
                .containsExactly("logged out ann");
        assertThat(loggedOutBy(new AuthChange.DeleteUser("bob"))).containsExactly("logged out bob");
        leader.accept(new Login("ann", state.applier().auth().revision(), "abcdefghABCDEFGH"));
        assertThat(loggedOutBy(new AuthChange.Disable()))
                .containsExactly("logged out ann", "logged out root");
    }

    /// Logs hold these bytes.
    @Test
    void theEncodingOfUsersIsFrozen() {
        var read =
                new RolePermission(RolePermission.Kind.READ, KeyInterval.ofPrefix(Bytes.utf8("a")));
        AuthState users =
                AuthState.FRESH
                        .after(new AuthChange.AddUser("u", "h"))
                        .after(new AuthChange.AddRole("r"))
                        .after(new AuthChange.GrantRole("u", "r"))
                        .after(new AuthChange.GrantPermission("r", read));
        Bytes known =
                Bytes.wrap(
                        HexFormat.of()
                                .parseHex("000501" + "01750168010172" + "01" + "0172010001610162"));

        assertThat(AuthTable.encode(users)).isEqualTo(known);
        assertThat(AuthTable.decode(known)).isEqualTo(users);
    }

    private Stream<String> loggedOutBy(AuthChange... changes) {
        AuthState users = state.applier().auth();
        for (AuthChange change : changes) {
            users = users.after(change);
        }
        leader.copy(new FollowChange.Users(AuthTable.encode(users)));
        try (ReadView view = state.applier().open()) {
            assertThat(AuthTable.read(view.rows())).isEqualTo(users);
        }
        return state.observer().calls.stream().filter(call -> call.startsWith("logged out"));
    }

    private static Events events(KeyVersion... versions) {
        return new Events(List.of(versions), true);
    }

    private void assertConflict(UnaryOperator<FollowState> change) {
        assertRefused(
                new Transition(leader.current(), change.apply(leader.current())),
                StoreError.FOLLOW_CONFLICT);
    }

    private void assertConflict(FollowChange.Content content) {
        assertRefused(new Copy(SESSION, content), StoreError.FOLLOW_CONFLICT);
    }

    private void assertRefused(Command command, StoreError error) {
        List<Object> before = content();
        state.observer().calls.clear();

        assertThat(state.apply(command)).containsExactly(new Result.Rejected(error));

        assertThat(content()).isEqualTo(before);
        assertThat(state.observer().calls).isSubsetOf("followed", "applied");
    }

    private List<Object> content() {
        Applier applier = state.applier();
        return List.of(
                applier.stateHash().hash(),
                applier.revision(),
                applier.follow(),
                applier.alarms(),
                applier.auth(),
                state.range(Range.of(KeyInterval.EVERYTHING)));
    }
}
