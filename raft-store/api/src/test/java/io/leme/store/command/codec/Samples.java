package io.leme.store.command.codec;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.AuthChange;
import io.leme.store.command.CallerCommand;
import io.leme.store.command.Command;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.Compact;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Envelope;
import io.leme.store.command.ExpireLease;
import io.leme.store.command.Fence;
import io.leme.store.command.FollowChange;
import io.leme.store.command.FollowState;
import io.leme.store.command.GrantLease;
import io.leme.store.command.KeyVersion;
import io.leme.store.command.LimitedSpace;
import io.leme.store.command.Login;
import io.leme.store.command.MemberAlarm;
import io.leme.store.command.MemberChange;
import io.leme.store.command.MetaChange.BeginTimeline;
import io.leme.store.command.MetaChange.BumpRevision;
import io.leme.store.command.MetaChange.RaiseFormat;
import io.leme.store.command.MetaChange.SetTimeBack;
import io.leme.store.command.PublishMember;
import io.leme.store.command.Put;
import io.leme.store.command.Range;
import io.leme.store.command.RevokeLease;
import io.leme.store.command.RolePermission;
import io.leme.store.command.SourceNotes;
import io.leme.store.command.SpaceAmounts;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnCompare;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.command.WrappedCommand;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// One command of every kind with every field set to something that shows.
public final class Samples {
    private Samples() {}

    public static Map<String, Command> all() {
        Map<String, Command> samples = new LinkedHashMap<>();
        samples.put("put", new Put(text("key"), text("value"), 300, true, false, false));
        samples.put("put-ignoring", new Put(text("k"), Bytes.EMPTY, 0, false, true, true));
        samples.put("delete-range", new DeleteRange(range("a", "c"), true));
        samples.put("txn", txn());
        samples.put("txn-empty", new Transaction(List.of(), List.of(), List.of()));
        samples.put("compact", new Compact(1L << 40));
        samples.put("lease-grant", new GrantLease(-2, 9_000_000_000L));
        samples.put("lease-revoke", new RevokeLease(0x7000_0000_0000_0001L));
        samples.put("lease-expire", new ExpireLease(77, 5));
        samples.put(
                "publish-member",
                new PublishMember(-5, "één", List.of("http://a:2380", "http://b:2380"), List.of()));
        samples.put(
                "switch-alarm",
                new SwitchAlarm(new MemberAlarm(-3, MemberAlarm.Kind.NO_SPACE), true));
        samples.put("login", new Login("één", 7, "abcdefghABCDEFGH"));
        samples.put("on-behalf", new CallerCommand("zwei", 300, new Compact(5)));
        samples.put(
                "add-member", new MemberChange.Add(-7, List.of("http://p:1", "http://q:2"), true));
        samples.put("remove-member", new MemberChange.Remove(-7));
        samples.put("update-member", new MemberChange.Update(7, List.of("http://p:1")));
        samples.put("promote-member", new MemberChange.Promote(7));
        samples.put("begin-timeline", new BeginTimeline(7, -7));
        samples.put("set-time-back", new SetTimeBack(7));
        samples.put("bump-revision", new BumpRevision(7));
        samples.put("raise-format", new RaiseFormat(2, List.of(7L, -7L)));
        samples.put("auth-enable", new AuthChange.Enable());
        samples.put("auth-disable", new AuthChange.Disable());
        samples.put("add-user", new AuthChange.AddUser("u", "$2a$10$hash"));
        samples.put("delete-user", new AuthChange.DeleteUser("u"));
        samples.put("change-password", new AuthChange.ChangePassword("u", "$2a$10$other"));
        samples.put("grant-role", new AuthChange.GrantRole("u", "r"));
        samples.put("revoke-role", new AuthChange.RevokeRole("u", "r"));
        samples.put("add-role", new AuthChange.AddRole("r"));
        samples.put("delete-role", new AuthChange.DeleteRole("r"));
        samples.put(
                "grant-permission",
                new AuthChange.GrantPermission(
                        "r", new RolePermission(RolePermission.Kind.READ_WRITE, range("a", "b"))));
        samples.put(
                "revoke-permission", new AuthChange.RevokePermission("r", KeyInterval.EVERYTHING));
        var space = new LimitedSpace(text("/s/"), new SpaceAmounts(1, 300, Long.MAX_VALUE));
        var record = new Put(text("l"), text("5"), 7, false, false, false);
        samples.put("in-space", new WrappedCommand.InSpace(space, record));
        samples.put(
                "with-lease",
                new WrappedCommand.WithLease(
                        new GrantLease(7, 300),
                        new Transaction(List.of(), List.of(record), List.of())));
        addFollowChanges(samples);
        return samples;
    }

    /// The transitions hold each phase once or more.
    private static void addFollowChanges(Map<String, Command> samples) {
        var source = new FollowState.Source(List.of("http://a:1", "https://b:2"), -2, 3, 4);
        var state =
                new FollowState(
                        FollowState.Phase.FOLLOWING, source, -5, 6, Fence.initial(-1), 7, "één");
        samples.put(
                "follow-import", new FollowChange.Transition(FollowState.NONE, state.importing()));
        samples.put("follow-attempt", new FollowChange.Transition(state, state.promoting()));
        samples.put("follow-force", new FollowChange.Transition(state, state.forced(300, "lost")));

        List<KeyVersion> versions =
                List.of(
                        new KeyVersion(
                                new VersionedKeyValue(text("k"), text("v"), 2, 300, 4, -5),
                                6,
                                false),
                        KeyVersion.deletion(text("l"), 300, 7));
        samples.put("follow-snapshot-rows", copy(new FollowChange.SnapshotRows(-1, versions)));
        samples.put("follow-snapshot-end", copy(new FollowChange.SnapshotEnd(300, 3, 2)));
        samples.put("follow-events", copy(new FollowChange.Events(versions, true)));
        samples.put(
                "follow-leases",
                copy(new FollowChange.Leases(List.of(new GrantLease(-2, 300)), List.of(7L, -7L))));
        samples.put("follow-users", copy(new FollowChange.Users(text("$2a$10$hash"))));
        samples.put("follow-compaction", copy(new FollowChange.Compaction(300)));
        samples.put(
                "follow-stage",
                copy(new FollowChange.Stage(300, new FollowChange.SnapshotEnd(9, 8, 7))));
        samples.put("follow-unstage", copy(new FollowChange.Unstage()));
        var sighting = new SourceNotes.Sighting(-3, List.of("http://a:1"), 2, 300, 200);
        samples.put(
                "follow-note",
                new FollowChange.Note(
                        SourceNotes.NONE.withRival(SourceNotes.Rival.FENCING),
                        new SourceNotes(sighting, true, SourceNotes.Rival.GONE, new Fence(-9))));
    }

    private static Command copy(FollowChange.Content content) {
        return new FollowChange.Copy(-5, content);
    }

    /// An envelope of version 2 with no author, a new one, the same one, and none again.
    public static Envelope withTime() {
        CommandAuthor author = CommandAuthor.of("s", "één", "c", "v", "a", "i");
        return new Envelope(
                -1,
                0x0102_0304_0506_0708L,
                1_800_000_000_000L,
                List.of(new Compact(1), new Compact(2), new Compact(3), new Compact(4)),
                List.of(CommandAuthor.NONE, author, author, CommandAuthor.NONE));
    }

    private static Transaction txn() {
        var bounds = new Range.RevisionBounds(1, 2, 3, 4);
        var filtered =
                new Range(
                        range("a", "b"),
                        -1,
                        1 << 20,
                        Range.SortOrder.DESCEND,
                        Range.SortTarget.VALUE,
                        true,
                        false,
                        bounds);
        var counting =
                new Range(
                        KeyInterval.EVERYTHING,
                        10,
                        0,
                        Range.SortOrder.ASCEND,
                        Range.SortTarget.CREATE,
                        false,
                        true,
                        Range.RevisionBounds.NONE);
        var nested =
                new Transaction(
                        List.of(),
                        List.of(new Put(text("x"), text("1"), 0, false, false, false)),
                        List.of(new DeleteRange(KeyInterval.single(text("y")), false)));
        return new Transaction(compares(), List.of(filtered, nested), List.of(counting));
    }

    private static List<TxnCompare> compares() {
        KeyInterval key = KeyInterval.single(text("k"));
        return List.of(
                new TxnCompare(key, TxnCompare.Relation.EQUAL, new TxnCompare.Operand.Version(1)),
                new TxnCompare(
                        key, TxnCompare.Relation.GREATER, new TxnCompare.Operand.CreateRevision(2)),
                new TxnCompare(
                        key, TxnCompare.Relation.LESS, new TxnCompare.Operand.ModRevision(-3)),
                new TxnCompare(
                        range("k", "l"),
                        TxnCompare.Relation.NOT_EQUAL,
                        new TxnCompare.Operand.Value(text("v"))),
                new TxnCompare(key, TxnCompare.Relation.ALWAYS, new TxnCompare.Operand.Lease(4)),
                new TxnCompare(key, TxnCompare.Relation.EQUAL, new TxnCompare.Operand.Unknown()));
    }

    private static KeyInterval range(String from, String end) {
        return new KeyInterval(text(from), text(end));
    }

    private static Bytes text(String text) {
        return Bytes.utf8(text);
    }
}
