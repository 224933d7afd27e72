package io.leme.store.apply;

import io.leme.store.auth.AuthState;
import io.leme.store.auth.AuthTable;
import io.leme.store.auth.CallerIdentity;
import io.leme.store.auth.KeyAccessCheck;
import io.leme.store.command.Alarm;
import io.leme.store.command.AuthChange;
import io.leme.store.command.CallerCommand;
import io.leme.store.command.Command;
import io.leme.store.command.Compact;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.ExpireLease;
import io.leme.store.command.GrantLease;
import io.leme.store.command.Login;
import io.leme.store.command.MemberChange;
import io.leme.store.command.MetaChange;
import io.leme.store.command.PublishMember;
import io.leme.store.command.Put;
import io.leme.store.command.RevokeLease;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.command.Transaction;
import io.leme.store.error.StoreError;
import io.leme.store.lease.LeaseReader;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.Reader;
import java.util.List;
import java.util.Optional;

/// Decides whether a command may run: first by the raised alarms, then by the caller's permissions.
/// Alarms and users are replicated. They are cached here because every command needs them, and cost
/// two field reads as long as there is no alarm and authentication is disabled.
///
/// Threads: changed by the apply thread, before the change is written; read by any.
final class CommandAdmission {
    private volatile List<Alarm> alarms = List.of();
    private volatile AuthState auth = AuthState.FRESH;

    /// Loads the stored alarms and users.
    void load(Reader rows) {
        alarms = AlarmTable.all(rows);
        auth = AuthTable.read(rows);
    }

    List<Alarm> alarms() {
        return alarms;
    }

    AuthState auth() {
        return auth;
    }

    Optional<StoreError> refusal(Command command, Reader state) {
        List<Alarm> raised = alarms;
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
        AuthState before = auth;
        AuthState after = before.after(change);
        AuthTable.write(rows, before, after);
        auth = after;
    }

    /// Decides whether the caller of a command may run it, by the users and permissions at this
    /// position of the log. Commands that members propose themselves have no caller. They change no
    /// keys for a client and are allowed. A client's command that was proposed before
    /// authentication was enabled has no caller either, and is refused like a request without a
    /// user name in etcd.
    record CommandAccessCheck(AuthState auth, Reader rows) {
        Optional<StoreError> refusal(Command command) {
            return command instanceof CallerCommand callerCommand
                    ? refusal(
                            callerCommand.command(),
                            new CallerIdentity(callerCommand.user(), callerCommand.authRevision()))
                    : refusal(command, CallerIdentity.ANONYMOUS);
        }

        private Optional<StoreError> refusal(Command command, CallerIdentity caller) {
            var access =
                    new KeyAccessCheck(auth, caller, lease -> new LeaseReader(rows).keys(lease));
            return switch (command) {
                case Put put -> access.refusal(put);
                case DeleteRange delete -> access.refusal(delete);
                case Transaction txn -> access.refusal(txn);
                case GrantLease grant -> auth.refusalOfAnonymous(caller);
                case RevokeLease revoke ->
                        auth.refusalOfAnonymous(caller)
                                .or(() -> access.refusalOfLease(revoke.id()));
                case AuthChange _, MemberChange _ -> auth.refusalToAdminister(caller);
                case CallerCommand nested ->
                        throw new IllegalStateException("nested caller commands");
                case Compact compact -> Optional.empty();
                // Members raise alarms themselves, without a caller.
                case SwitchAlarm alarm ->
                        caller.equals(CallerIdentity.ANONYMOUS)
                                ? Optional.empty()
                                : auth.refusalToAdminister(caller);
                case ExpireLease _, PublishMember _, MetaChange _, Login _ -> Optional.empty();
            };
        }
    }
}
