package io.leme.store.command.codec;

import io.leme.store.base.ByteInput;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.base.MalformedBytesException;
import io.leme.store.command.AuthChange;
import io.leme.store.command.CallerCommand;
import io.leme.store.command.Command;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.Compact;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.ExpireLease;
import io.leme.store.command.GrantLease;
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
import io.leme.store.command.SpaceAmounts;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnCompare;
import io.leme.store.command.TxnOperation;
import io.leme.store.command.WrappedCommand;

/// Decodes commands that [CommandWriter] has encoded.
final class CommandReader {
    /// Maximum nesting of transactions. It is higher than the limit on operations for each
    /// transaction allows, and low enough not to overflow a thread's stack.
    private static final int MAX_NESTING = 256;

    private final ByteInput input;
    private int nesting;

    CommandReader(ByteInput input) {
        this.input = input;
    }

    Command command() {
        return command(input.octet());
    }

    CommandAuthor author(CommandAuthor previous) {
        long size = input.varint();
        if (size == EnvelopeCodec.SAME_AUTHOR) {
            return previous;
        }
        if (size < 0 || size - 1 > input.remaining()) {
            throw new MalformedBytesException("an author is longer than its envelope");
        }
        return new CommandAuthor(input.raw((int) (size - 1)));
    }

    private Command command(int tag) {
        return switch (tag) {
            case Tags.PUT -> put();
            case Tags.DELETE_RANGE -> delete();
            case Tags.TXN -> txn();
            case Tags.COMPACT -> new Compact(input.varint());
            case Tags.LEASE_GRANT -> new GrantLease(input.fixed64(), input.varint());
            case Tags.LEASE_REVOKE -> new RevokeLease(input.fixed64());
            case Tags.LEASE_EXPIRE -> new ExpireLease(input.fixed64(), input.varint());
            case Tags.PUBLISH_MEMBER -> member();
            case Tags.SWITCH_ALARM -> alarm();
            case Tags.ON_BEHALF -> onBehalf();
            case Tags.IN_SPACE -> inSpace();
            case Tags.WITH_LEASE -> withLease();
            case Tags.LOGIN -> new Login(input.text(), input.varint(), input.text());
            case Tags.ADD_MEMBER ->
                    new MemberChange.Add(input.fixed64(), input.texts(), input.flag());
            case Tags.REMOVE_MEMBER -> new MemberChange.Remove(input.fixed64());
            case Tags.UPDATE_MEMBER -> new MemberChange.Update(input.fixed64(), input.texts());
            case Tags.PROMOTE_MEMBER -> new MemberChange.Promote(input.fixed64());
            case Tags.RAISE_FORMAT -> new RaiseFormat(input.varint(), input.list(input::fixed64));
            case Tags.BEGIN_TIMELINE -> new BeginTimeline(input.fixed64(), input.fixed64());
            case Tags.SET_TIME_BACK -> new SetTimeBack(input.fixed64());
            case Tags.BUMP_REVISION -> new BumpRevision(input.fixed64());
            case Tags.FOLLOW_TRANSITION -> FollowCodec.transition(input);
            case Tags.FOLLOW_COPY -> FollowCodec.copy(input);
            case Tags.FOLLOW_NOTE -> FollowCodec.note(input);
            default -> auth(tag);
        };
    }

    private SwitchAlarm alarm() {
        var alarm = new MemberAlarm(input.fixed64(), Tags.alarm(input.octet()));
        return new SwitchAlarm(alarm, input.flag());
    }

    private CallerCommand onBehalf() {
        String user = input.text();
        long authRevision = input.varint();
        int tag = input.octet();
        if (tag == Tags.ON_BEHALF) {
            throw new MalformedBytesException("a command with two callers");
        }
        return new CallerCommand(user, authRevision, command(tag));
    }

    private Command inSpace() {
        Bytes prefix = input.sized();
        var limits = new SpaceAmounts(input.varint(), input.varint(), input.varint());
        int tag = input.octet();
        if (tag != Tags.PUT && tag != Tags.TXN && tag != Tags.WITH_LEASE) {
            throw Tags.unknown("write in a space", tag);
        }
        return new WrappedCommand.InSpace(new LimitedSpace(prefix, limits), command(tag));
    }

    private Command withLease() {
        var grant = new GrantLease(input.fixed64(), input.varint());
        if (operation() instanceof Transaction txn) {
            return new WrappedCommand.WithLease(grant, txn);
        }
        throw new MalformedBytesException("a lease without its transaction");
    }

    private AuthChange auth(int tag) {
        return switch (tag) {
            case Tags.AUTH_ENABLE -> new AuthChange.Enable();
            case Tags.AUTH_DISABLE -> new AuthChange.Disable();
            case Tags.ADD_USER -> new AuthChange.AddUser(input.text(), input.text());
            case Tags.DELETE_USER -> new AuthChange.DeleteUser(input.text());
            case Tags.CHANGE_PASSWORD -> new AuthChange.ChangePassword(input.text(), input.text());
            case Tags.GRANT_ROLE -> new AuthChange.GrantRole(input.text(), input.text());
            case Tags.REVOKE_ROLE -> new AuthChange.RevokeRole(input.text(), input.text());
            case Tags.ADD_ROLE -> new AuthChange.AddRole(input.text());
            case Tags.DELETE_ROLE -> new AuthChange.DeleteRole(input.text());
            case Tags.GRANT_PERMISSION ->
                    new AuthChange.GrantPermission(input.text(), permission());
            case Tags.REVOKE_PERMISSION ->
                    new AuthChange.RevokePermission(input.text(), keyRange());
            default -> throw Tags.unknown("command", tag);
        };
    }

    private RolePermission permission() {
        return new RolePermission(Tags.permission(input.octet()), keyRange());
    }

    private TxnOperation operation() {
        int tag = input.octet();
        return switch (tag) {
            case Tags.RANGE -> range();
            case Tags.PUT -> put();
            case Tags.DELETE_RANGE -> delete();
            case Tags.TXN -> txn();
            default -> throw Tags.unknown("operation", tag);
        };
    }

    private Put put() {
        int flags = flags(Tags.PREV_KV | Tags.IGNORE_VALUE | Tags.IGNORE_LEASE);
        return new Put(
                input.sized(),
                input.sizedSlice(),
                input.varint(),
                (flags & Tags.PREV_KV) != 0,
                (flags & Tags.IGNORE_VALUE) != 0,
                (flags & Tags.IGNORE_LEASE) != 0);
    }

    private DeleteRange delete() {
        boolean prevKv = input.flag();
        return new DeleteRange(keyRange(), prevKv);
    }

    private Range range() {
        int flags = flags(Tags.KEYS_ONLY | Tags.COUNT_ONLY);
        return new Range(
                keyRange(),
                input.varint(),
                input.varint(),
                Tags.order(input.octet()),
                Tags.target(input.octet()),
                (flags & Tags.KEYS_ONLY) != 0,
                (flags & Tags.COUNT_ONLY) != 0,
                new Range.RevisionBounds(
                        input.varint(), input.varint(), input.varint(), input.varint()));
    }

    private Transaction txn() {
        if (++nesting > MAX_NESTING) {
            throw new MalformedBytesException("transactions nested deeper than " + MAX_NESTING);
        }
        var txn =
                new Transaction(
                        input.list(this::compare),
                        input.list(this::operation),
                        input.list(this::operation));
        nesting--;
        return txn;
    }

    private TxnCompare compare() {
        return new TxnCompare(keyRange(), Tags.relation(input.octet()), operand());
    }

    private TxnCompare.Operand operand() {
        int tag = input.octet();
        return switch (tag) {
            case Tags.VERSION -> new TxnCompare.Operand.Version(input.varint());
            case Tags.CREATE -> new TxnCompare.Operand.CreateRevision(input.varint());
            case Tags.MOD -> new TxnCompare.Operand.ModRevision(input.varint());
            case Tags.VALUE -> new TxnCompare.Operand.Value(input.sized());
            case Tags.LEASE -> new TxnCompare.Operand.Lease(input.varint());
            case Tags.UNKNOWN -> new TxnCompare.Operand.Unknown();
            default -> throw Tags.unknown("compare operand", tag);
        };
    }

    private PublishMember member() {
        return new PublishMember(input.fixed64(), input.text(), input.texts(), input.texts());
    }

    private KeyInterval keyRange() {
        return new KeyInterval(input.sized(), input.sized());
    }

    private int flags(int known) {
        int flags = input.octet();
        if ((flags & ~known) != 0) {
            throw Tags.unknown("flags", flags);
        }
        return flags;
    }
}
