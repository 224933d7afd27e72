package io.leme.store.apply;

import io.leme.store.auth.AuthState;
import io.leme.store.auth.AuthTable;
import io.leme.store.command.AuthChange;
import io.leme.store.command.Command;
import io.leme.store.command.Fence;
import io.leme.store.command.MemberAlarm;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.command.WrappedCommand;
import io.leme.store.error.StoreError;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.util.List;
import java.util.Optional;

/// Decides whether a command may run: a standby refuses changes of its own, then the raised alarms
/// decide, and then the caller's permissions. Alarms and users are replicated. They are cached here
/// because every command needs them, and cost two field reads as long as there is no alarm and
/// authentication is disabled.
///
/// Threads: changed by the apply thread, before the change is written; read by any.
final class CommandAdmission {
    private volatile List<MemberAlarm> alarms = List.of();
    private volatile AuthState auth = AuthState.FRESH;
    private volatile FollowRow follow = FollowRow.NONE;
    private volatile SourceRow source = SourceRow.NONE;
    private volatile long bumpAt = BumpRow.NONE;

    /// Loads the stored alarms and users.
    void load(Reader rows) {
        alarms = AlarmTable.all(rows);
        auth = AuthTable.read(rows);
        follow = FollowRow.read(rows);
        source = SourceRow.read(rows);
        bumpAt = BumpRow.read(rows);
    }

    /// Whether the revisions after `revision` may have been given out before.
    boolean awaitsBump(long revision) {
        return revision == bumpAt;
    }

    List<MemberAlarm> alarms() {
        return alarms;
    }

    AuthState auth() {
        return auth;
    }

    FollowRow follow() {
        return follow;
    }

    SourceRow source() {
        return source;
    }

    Optional<StoreError> refusal(Command command, Reader state) {
        if (follow.state().isFollower() && belongsToSource(command)) {
            return Optional.of(StoreError.FOLLOWER);
        }
        List<MemberAlarm> raised = alarms;
        if (!raised.isEmpty()) {
            Optional<StoreError> refusal = AlarmCheck.refusal(raised, command);
            if (refusal.isPresent()) {
                return refusal;
            }
        }
        AuthState current = auth;
        return current.enabled()
                ? new CommandAccessCheck(current, state).refusal(command)
                : Optional.empty();
    }

    /// A fence belongs there too, because it would not stop the writes that a standby copies.
    private static boolean belongsToSource(Command command) {
        return switch (command) {
            case WrappedCommand wrapped -> belongsToSource(wrapped.command());
            case AuthChange _ -> true;
            case SwitchAlarm change -> change.raised() && Fence.isFence(change.alarm());
            default -> AlarmCheck.changesKeys(command);
        };
    }

    /// Returns false if the command ends an alarm that is not raised.
    boolean run(SwitchAlarm change, IndexedBatch rows) {
        boolean wasRaised = alarms.contains(change.alarm());
        if (change.raised() != wasRaised) {
            AlarmTable.put(rows, change);
            alarms = AlarmTable.all(rows);
        }
        return change.raised() || wasRaised;
    }

    /// @throws io.leme.store.error.StoreErrorException when the change is refused
    void run(AuthChange change, IndexedBatch rows) {
        store(auth.after(change), rows);
    }

    void store(AuthState after, IndexedBatch rows) {
        AuthTable.write(rows, auth, after);
        auth = after;
    }

    void store(FollowRow after, IndexedBatch rows) {
        rows.put(Table.META, FollowRow.KEY, after.toRow());
        follow = after;
    }

    void store(SourceRow after, IndexedBatch rows) {
        rows.put(Table.META, SourceRow.KEY, after.toRow());
        source = after;
    }
}
