package io.leme.store.command.codec;

import io.leme.store.base.ByteOutput;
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
import io.leme.store.command.FollowChange;
import io.leme.store.command.GrantLease;
import io.leme.store.command.LimitedSpace;
import io.leme.store.command.Login;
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
import io.leme.store.command.SwitchAlarm;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnCompare;
import io.leme.store.command.TxnOperation;
import io.leme.store.command.WrappedCommand;
import java.util.List;

/// Encodes commands in the layouts of [EnvelopeCodec].
record CommandWriter(ByteOutput output) {
    void envelope(Envelope envelope) {
        boolean withTime = envelope.timeMillis() != Envelope.NO_TIME;
        output.octet(withTime ? EnvelopeCodec.WITH_TIME : EnvelopeCodec.WITHOUT_TIME);
        output.fixed64(envelope.origin());
        output.fixed64(envelope.sequence());
        if (withTime) {
            output.varint(envelope.timeMillis());
        }
        List<Command> commands = envelope.commands();
        List<CommandAuthor> authors = envelope.authors();
        output.varint(commands.size());
        for (int i = 0; i < commands.size(); i++) {
            command(commands.get(i));
            if (withTime) {
                author(authors.get(i), i == 0 ? CommandAuthor.NONE : authors.get(i - 1));
            }
        }
    }

    private void author(CommandAuthor author, CommandAuthor previous) {
        if (author.equals(previous)) {
            output.varint(EnvelopeCodec.SAME_AUTHOR);
        } else {
            output.varint(author.encoded().length() + 1L);
            output.raw(author.encoded());
        }
    }

    void command(Command command) {
        switch (command) {
            case Put put -> put(put);
            case DeleteRange delete -> delete(delete);
            case Transaction txn -> txn(txn);
            case Compact compact -> {
                output.octet(Tags.COMPACT);
                output.varint(compact.revision());
            }
            case GrantLease grant -> {
                output.octet(Tags.LEASE_GRANT);
                output.fixed64(grant.id());
                output.varint(grant.ttlSeconds());
            }
            case RevokeLease revoke -> {
                output.octet(Tags.LEASE_REVOKE);
                output.fixed64(revoke.id());
            }
            case ExpireLease expire -> {
                output.octet(Tags.LEASE_EXPIRE);
                output.fixed64(expire.id());
                output.varint(expire.term());
            }
            case PublishMember member -> member(member);
            case SwitchAlarm change -> {
                output.octet(Tags.SWITCH_ALARM);
                output.fixed64(change.alarm().member());
                output.octet(Tags.of(change.alarm().kind()));
                output.flag(change.raised());
            }
            case CallerCommand callerCommand -> {
                output.octet(Tags.ON_BEHALF);
                output.text(callerCommand.user());
                output.varint(callerCommand.authRevision());
                command(callerCommand.command());
            }
            case WrappedCommand.InSpace(LimitedSpace space, Command write) -> inSpace(space, write);
            case WrappedCommand.WithLease(GrantLease grant, Transaction txn) -> {
                output.octet(Tags.WITH_LEASE);
                output.fixed64(grant.id());
                output.varint(grant.ttlSeconds());
                txn(txn);
            }
            case Login login -> {
                output.octet(Tags.LOGIN);
                output.text(login.user());
                output.varint(login.authRevision());
                output.text(login.tokenPrefix());
            }
            case AuthChange change -> auth(change);
            case MemberChange change -> member(change);
            case RaiseFormat raise -> format(raise);
            case BeginTimeline begin -> timeline(begin);
            case SetTimeBack back -> time(back);
            case BumpRevision bump -> bump(bump);
            case FollowChange change -> FollowCodec.writeChange(change, output);
        }
    }

    private void inSpace(LimitedSpace space, Command write) {
        output.octet(Tags.IN_SPACE);
        output.sized(space.prefix());
        output.varint(space.limits().keys());
        output.varint(space.limits().bytes());
        output.varint(space.limits().leases());
        command(write);
    }

    private void bump(BumpRevision bump) {
        output.octet(Tags.BUMP_REVISION);
        output.fixed64(bump.revision());
    }

    private void time(SetTimeBack back) {
        output.octet(Tags.SET_TIME_BACK);
        output.fixed64(back.millis());
    }

    private void timeline(BeginTimeline begin) {
        output.octet(Tags.BEGIN_TIMELINE);
        output.fixed64(begin.previous());
        output.fixed64(begin.id());
    }

    private void format(RaiseFormat raise) {
        output.octet(Tags.RAISE_FORMAT);
        output.varint(raise.format());
        output.varint(raise.members().size());
        raise.members().forEach(output::fixed64);
    }

    private void member(MemberChange change) {
        output.octet(
                switch (change) {
                    case MemberChange.Add add -> Tags.ADD_MEMBER;
                    case MemberChange.Remove remove -> Tags.REMOVE_MEMBER;
                    case MemberChange.Update update -> Tags.UPDATE_MEMBER;
                    case MemberChange.Promote promote -> Tags.PROMOTE_MEMBER;
                });
        output.fixed64(change.id());
        switch (change) {
            case MemberChange.Add(long id, List<String> urls, boolean learner) -> {
                output.texts(urls);
                output.flag(learner);
            }
            case MemberChange.Update(long id, List<String> urls) -> output.texts(urls);
            case MemberChange.Remove _, MemberChange.Promote _ -> {}
        }
    }

    private void auth(AuthChange change) {
        switch (change) {
            case AuthChange.Enable() -> output.octet(Tags.AUTH_ENABLE);
            case AuthChange.Disable() -> output.octet(Tags.AUTH_DISABLE);
            case AuthChange.AddUser(String name, String hash) -> auth(Tags.ADD_USER, name, hash);
            case AuthChange.DeleteUser(String name) -> auth(Tags.DELETE_USER, name);
            case AuthChange.ChangePassword(String name, String hash) ->
                    auth(Tags.CHANGE_PASSWORD, name, hash);
            case AuthChange.GrantRole(String user, String role) ->
                    auth(Tags.GRANT_ROLE, user, role);
            case AuthChange.RevokeRole(String user, String role) ->
                    auth(Tags.REVOKE_ROLE, user, role);
            case AuthChange.AddRole(String name) -> auth(Tags.ADD_ROLE, name);
            case AuthChange.DeleteRole(String name) -> auth(Tags.DELETE_ROLE, name);
            case AuthChange.GrantPermission(String role, RolePermission permission) -> {
                auth(Tags.GRANT_PERMISSION, role);
                output.octet(Tags.of(permission.kind()));
                keyRange(permission.range());
            }
            case AuthChange.RevokePermission(String role, KeyInterval range) -> {
                auth(Tags.REVOKE_PERMISSION, role);
                keyRange(range);
            }
        }
    }

    private void auth(int tag, String... texts) {
        output.octet(tag);
        for (String text : texts) {
            output.text(text);
        }
    }

    private void operation(TxnOperation operation) {
        switch (operation) {
            case Range range -> range(range);
            case Put put -> put(put);
            case DeleteRange delete -> delete(delete);
            case Transaction txn -> txn(txn);
        }
    }

    private void put(Put put) {
        output.octet(Tags.PUT);
        output.octet(
                (put.prevKv() ? Tags.PREV_KV : 0)
                        | (put.ignoreValue() ? Tags.IGNORE_VALUE : 0)
                        | (put.ignoreLease() ? Tags.IGNORE_LEASE : 0));
        output.sized(put.key());
        output.sized(put.value());
        output.varint(put.lease());
    }

    private void delete(DeleteRange delete) {
        output.octet(Tags.DELETE_RANGE);
        output.flag(delete.prevKv());
        keyRange(delete.range());
    }

    private void range(Range range) {
        output.octet(Tags.RANGE);
        output.octet(
                (range.keysOnly() ? Tags.KEYS_ONLY : 0)
                        | (range.countOnly() ? Tags.COUNT_ONLY : 0));
        keyRange(range.range());
        output.varint(range.limit());
        output.varint(range.revision());
        output.octet(Tags.of(range.order()));
        output.octet(Tags.of(range.target()));
        Range.RevisionBounds bounds = range.bounds();
        output.varint(bounds.minMod());
        output.varint(bounds.maxMod());
        output.varint(bounds.minCreate());
        output.varint(bounds.maxCreate());
    }

    private void txn(Transaction txn) {
        output.octet(Tags.TXN);
        output.varint(txn.compares().size());
        for (TxnCompare compare : txn.compares()) {
            compare(compare);
        }
        operations(txn.success());
        operations(txn.failure());
    }

    private void operations(List<TxnOperation> operations) {
        output.varint(operations.size());
        for (TxnOperation operation : operations) {
            operation(operation);
        }
    }

    private void compare(TxnCompare compare) {
        keyRange(compare.range());
        output.octet(Tags.of(compare.relation()));
        switch (compare.operand()) {
            case TxnCompare.Operand.Version(long expected) -> operand(Tags.VERSION, expected);
            case TxnCompare.Operand.CreateRevision(long expected) -> operand(Tags.CREATE, expected);
            case TxnCompare.Operand.ModRevision(long expected) -> operand(Tags.MOD, expected);
            case TxnCompare.Operand.Lease(long expected) -> operand(Tags.LEASE, expected);
            case TxnCompare.Operand.Value(Bytes expected) -> {
                output.octet(Tags.VALUE);
                output.sized(expected);
            }
            case TxnCompare.Operand.Unknown() -> output.octet(Tags.UNKNOWN);
        }
    }

    private void operand(int tag, long expected) {
        output.octet(tag);
        output.varint(expected);
    }

    private void member(PublishMember member) {
        output.octet(Tags.PUBLISH_MEMBER);
        output.fixed64(member.id());
        output.text(member.name());
        output.texts(member.peerUrls());
        output.texts(member.clientUrls());
    }

    private void keyRange(KeyInterval range) {
        output.sized(range.from());
        output.sized(range.end());
    }
}
