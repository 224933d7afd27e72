package io.leme.store.apply;

import io.leme.store.auth.AuthState;
import io.leme.store.auth.SimpleTokenProvider;
import io.leme.store.base.Bytes;
import io.leme.store.base.MalformedBytesException;
import io.leme.store.command.AuthChange;
import io.leme.store.command.CallerCommand;
import io.leme.store.command.Command;
import io.leme.store.command.Compact;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Envelope;
import io.leme.store.command.ExpireLease;
import io.leme.store.command.FollowChange;
import io.leme.store.command.GrantLease;
import io.leme.store.command.Login;
import io.leme.store.command.MemberChange;
import io.leme.store.command.MetaChange.BeginTimeline;
import io.leme.store.command.MetaChange.BumpRevision;
import io.leme.store.command.MetaChange.RaiseFormat;
import io.leme.store.command.MetaChange.SetTimeBack;
import io.leme.store.command.PublishMember;
import io.leme.store.command.Put;
import io.leme.store.command.Result;
import io.leme.store.command.RevokeLease;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.command.Transaction;
import io.leme.store.command.WrappedCommand;
import io.leme.store.command.codec.EnvelopeCodec;
import io.leme.store.consensus.LogPosition;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.lease.Lease;
import io.leme.store.lease.LeaseTable;
import io.leme.store.mvcc.cache.LatestVersionCache;
import io.leme.store.mvcc.range.KeyCounter;
import io.leme.store.mvcc.revision.RevisionEvents;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.mvcc.revision.TimeLimits;
import io.leme.store.mvcc.txn.KeySpaceWriter;
import io.leme.store.mvcc.txn.LargeDeletion;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.StateFormat;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Executes the commands of one log entry in order, against one [IndexedBatch], and collects the
/// notifications to send when it is written.
final class EntryExecutor {
    /// etcd's maximum time to live.
    private static final long MAX_LEASE_TTL_SECONDS = 9_000_000_000L;

    private final LogPosition entry;
    private final CommandAdmission admission;
    private final IndexedBatch rows;
    private final LeaseTable leases;
    private final KeyCounter counter;
    private final KeySpaceWriter keys;
    private final List<Consumer<ApplyObserver>> notifications = new ArrayList<>();
    private final List<List<Result>> results = new ArrayList<>();
    private final long compactedBefore;

    /// Replaces the result of the command that has begun a [LargeDeletion].
    private @Nullable Consumer<Result> largeDeletionResult;

    private boolean changesCluster;
    private long timeLimitMillis = Long.MAX_VALUE;

    /// @param before the position of the state, with the time of this entry
    EntryExecutor(
            LogPosition entry,
            CommandAdmission admission,
            IndexedBatch rows,
            LatestVersionCache latest,
            KeyCounter counter,
            StatePosition before) {
        this.entry = entry;
        this.compactedBefore = before.compactRevision();
        this.admission = admission;
        this.rows = rows;
        this.counter = counter;
        this.leases = new LeaseTable(rows);
        this.keys = new KeySpaceWriter(rows, latest, counter, leases, before);
    }

    static List<Envelope> decode(LogPosition entry, ByteBuffer bytes) {
        try {
            return EnvelopeCodec.decode(bytes);
        } catch (MalformedBytesException e) {
            throw new MalformedBytesException(
                    "log entry %d cannot be read".formatted(entry.index()), e);
        }
    }

    /// As [KeySpaceWriter#readPreviousValuesOf].
    void readPreviousValuesOf(Predicate<Bytes> wanted) {
        keys.readPreviousValuesOf(wanted);
    }

    /// Adds one result for each command to the [#results]. A refused command changes nothing.
    void run(Envelope envelope, IntConsumer executed) {
        List<Command> commands = envelope.commands();
        List<Result> own = new ArrayList<>(commands.size());
        for (int i = 0; i < commands.size(); i++) {
            keys.setAuthor(envelope.authors().get(i));
            own.add(run(commands.get(i)));
            if (largeDeletionResult == null && keys.largeDeletion() != null) {
                int index = i;
                largeDeletionResult = result -> own.set(index, result);
            }
            executed.accept(i);
        }
        results.add(own);
    }

    /// The results of each envelope, which are final when the entry is written.
    List<List<Result>> results() {
        return results;
    }

    /// As [KeySpaceWriter#largeDeletion].
    @Nullable LargeDeletion largeDeletion() {
        return keys.largeDeletion();
    }

    void largeDeletionEnded(LargeDeletion deletion, long revision) {
        Objects.requireNonNull(largeDeletionResult).accept(deletion.result(revision));
        keys.changes().add(new RevisionEvents(revision, deletion.events()));
    }

    private Result run(Command command) {
        if (keys.isFull()) {
            return new Result.Rejected(StoreError.TOO_MANY_REQUESTS);
        }
        // A member that began empty beside restored ones does not know that it has to wait.
        if (admission.awaitsBump(keys.revision()) && AlarmCheck.changesKeys(command)) {
            return new Result.Rejected(StoreError.NO_LEADER);
        }
        Optional<StoreError> refusal = admission.refusal(command, rows);
        if (refusal.isPresent()) {
            return new Result.Rejected(refusal.get());
        }
        try {
            return execute(command);
        } catch (StoreErrorException refused) {
            return new Result.Rejected(refused.error(), refused.facts());
        }
    }

    private Result execute(Command command) {
        return switch (command) {
            case Put put -> keys.put(put);
            case DeleteRange delete -> keys.delete(delete);
            case Transaction txn -> keys.txn(txn);
            case Compact compact -> keys.compact(compact);
            case GrantLease grant -> grant(grant);
            case RevokeLease revoke -> revoke(revoke);
            case ExpireLease expire -> expire(expire);
            case PublishMember member -> publish(member);
            case SwitchAlarm change -> new Result.AlarmSwitched(admission.run(change, rows));
            case CallerCommand callerCommand -> execute(callerCommand.command());
            case WrappedCommand.InSpace limited -> {
                keys.requireRoom(limited.space(), limited.write());
                yield execute(limited.command());
            }
            case WrappedCommand.WithLease(GrantLease grant, Transaction txn) -> grant(grant, txn);
            case AuthChange change -> change(change);
            case Login login -> login(login);
            case MemberChange change -> change(change);
            case RaiseFormat raise -> raise(raise);
            case BeginTimeline begin -> begin(begin);
            case SetTimeBack back -> setBack(back);
            case BumpRevision bump -> bump(bump);
            case FollowChange change -> follow(change);
        };
    }

    private Result follow(FollowChange change) {
        changesCluster |= change instanceof FollowChange.Transition;
        return new FollowExecutor(admission, rows, keys, leases, notifications).run(change);
    }

    private Result change(AuthChange change) {
        admission.run(change, rows);
        switch (change) {
            case AuthChange.DeleteUser(String user) -> revokeTokens(user);
            case AuthChange.ChangePassword(String user, String hash) -> revokeTokens(user);
            case AuthChange.Disable() -> notifications.add(ApplyObserver::allLoggedOut);
            default -> {
                // Tokens stay valid, because permissions are checked for each request.
            }
        }
        return new Result.Done(keys.revision());
    }

    private void revokeTokens(String user) {
        notifications.add(observer -> observer.loggedOut(user));
    }

    private Result login(Login login) {
        AuthState auth = admission.auth();
        if (!auth.enabled()) {
            throw new StoreErrorException(StoreError.AUTH_NOT_ENABLED);
        }
        if (auth.revision() != login.authRevision()) {
            throw new StoreErrorException(StoreError.AUTH_OLD_REVISION);
        }
        String token = SimpleTokenProvider.token(login.tokenPrefix(), entry.index());
        notifications.add(observer -> observer.loggedIn(login.user(), token));
        return new Result.LoggedIn(token);
    }

    private Result grant(GrantLease grant) {
        if (grant.id() == 0) {
            throw new StoreErrorException(StoreError.LEASE_NOT_FOUND);
        }
        if (grant.ttlSeconds() > MAX_LEASE_TTL_SECONDS) {
            throw new StoreErrorException(StoreError.LEASE_TTL_TOO_LARGE);
        }
        if (leases.exists(grant.id())) {
            throw new StoreErrorException(StoreError.LEASE_EXISTS);
        }
        leases.grant(new Lease(grant.id(), grant.ttlSeconds()));
        notifications.add(observer -> observer.leaseGranted(grant.id(), grant.ttlSeconds()));
        return new Result.LeaseGranted(keys.revision(), grant.id(), grant.ttlSeconds());
    }

    private Result grant(GrantLease grant, Transaction txn) {
        if (!keys.succeeds(txn)) {
            return keys.txn(txn);
        }
        var _ = grant(grant);
        var _ = keys.txn(txn);
        return new Result.LeaseGranted(keys.revision(), grant.id(), grant.ttlSeconds());
    }

    private Result revoke(RevokeLease revoke) {
        Result result = keys.revoke(revoke.id());
        notifications.add(observer -> observer.leaseRevoked(revoke.id()));
        return result;
    }

    private Result expire(ExpireLease expire) {
        if (expire.term() != entry.term() || !keys.expire(expire.id())) {
            return new Result.Done(keys.revision());
        }
        notifications.add(observer -> observer.leaseRevoked(expire.id()));
        return new Result.LeaseRevoked(keys.revision());
    }

    private Result publish(PublishMember member) {
        MemberTable.publish(rows, member);
        changesCluster = true;
        return new Result.Done(keys.revision());
    }

    private Result change(MemberChange change) {
        MemberTable.change(rows, change);
        changesCluster = true;
        notifications.add(ApplyObserver::membersChanged);
        return new Result.Done(keys.revision());
    }

    private Result raise(RaiseFormat raise) {
        List<MemberRecord> members = MemberTable.read(rows).members();
        if (members.stream().map(MemberRecord::id).allMatch(raise.members()::contains)) {
            StateFormat.raise(rows, raise.format());
            changesCluster = true;
        }
        return new Result.Done(keys.revision());
    }

    private Result begin(BeginTimeline begin) {
        TimelineRow.begin(rows, begin);
        changesCluster = true;
        return new Result.Done(keys.revision());
    }

    private Result setBack(SetTimeBack back) {
        if (StateFormat.of(rows) >= StateFormat.TIME_LIMITS && back.millis() > Envelope.NO_TIME) {
            timeLimitMillis = Math.min(timeLimitMillis, back.millis());
        }
        return new Result.Done(keys.revision());
    }

    private Result bump(BumpRevision bump) {
        if (admission.awaitsBump(keys.revision()) && bump.revision() > keys.revision()) {
            BumpRow.clear(rows);
            keys.skipTo(bump.revision(), bump.revision());
            notifications.add(ApplyObserver::historyBroken);
        }
        return new Result.Done(keys.revision());
    }

    /// Seals the rows of the entry, and returns the position after it.
    StatePosition finish() {
        if (keys.compactRevision() != compactedBefore) {
            results.forEach(own -> own.replaceAll(keys::readCompactedRanges));
        }
        StatePosition after = keys.position(entry.index(), entry.term());
        if (timeLimitMillis < after.timeMillis()) {
            after = after.withTime(timeLimitMillis);
            TimeLimits.add(rows, after);
        }
        counter.writeCounts(rows);
        rows.seal();
        return after;
    }

    List<RevisionEvents> changes() {
        return keys.changes();
    }

    /// Whether the members, the format or the timeline may have changed.
    boolean changesCluster() {
        return changesCluster;
    }

    /// Sends the notifications in the order of the commands.
    void notifyObserver(ApplyObserver observer) {
        notifications.forEach(notification -> notification.accept(observer));
    }
}
