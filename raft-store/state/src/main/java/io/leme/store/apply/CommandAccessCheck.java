package io.leme.store.apply;

import io.leme.store.auth.AuthState;
import io.leme.store.auth.CallerIdentity;
import io.leme.store.auth.KeyAccessCheck;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.AuthChange;
import io.leme.store.command.CallerCommand;
import io.leme.store.command.Command;
import io.leme.store.command.Compact;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.ExpireLease;
import io.leme.store.command.FollowChange;
import io.leme.store.command.GrantLease;
import io.leme.store.command.LimitedSpace;
import io.leme.store.command.Login;
import io.leme.store.command.MemberChange;
import io.leme.store.command.MetaChange;
import io.leme.store.command.PublishMember;
import io.leme.store.command.Put;
import io.leme.store.command.Range;
import io.leme.store.command.RevokeLease;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.command.Transaction;
import io.leme.store.command.WrappedCommand;
import io.leme.store.error.StoreError;
import io.leme.store.lease.LeaseReader;
import io.leme.store.storage.Reader;
import java.util.Optional;

/// Decides whether the caller of a command may run it, by the users and permissions at this
/// position of the log. Commands that members propose themselves have no caller. They change no
/// keys for a client and are allowed. A client's command that was proposed before authentication
/// was enabled has no caller either, and is refused like a request without a user name in etcd.
public record CommandAccessCheck(AuthState auth, Reader rows) {
    public Optional<StoreError> refusal(Command command) {
        return command instanceof CallerCommand callerCommand
                ? refusal(
                        callerCommand.command(),
                        new CallerIdentity(callerCommand.user(), callerCommand.authRevision()))
                : refusal(command, CallerIdentity.ANONYMOUS);
    }

    private Optional<StoreError> refusal(Command command, CallerIdentity caller) {
        var access = new KeyAccessCheck(auth, caller, lease -> new LeaseReader(rows).keys(lease));
        return switch (command) {
            case Put put -> access.refusal(put);
            case DeleteRange delete -> access.refusal(delete);
            case Transaction txn -> access.refusal(txn);
            case GrantLease grant -> auth.refusalOfAnonymous(caller);
            case RevokeLease revoke ->
                    auth.refusalOfAnonymous(caller).or(() -> access.refusalOfLease(revoke.id()));
            case AuthChange _, MemberChange _ -> auth.refusalToAdminister(caller);
            case CallerCommand nested -> throw new IllegalStateException("nested caller commands");
            // A refusal tells how much the space holds.
            case WrappedCommand.InSpace(LimitedSpace space, Command write) ->
                    access.refusal(Range.of(KeyInterval.ofPrefix(space.prefix())))
                            .or(() -> refusal(write, caller));
            case WrappedCommand.WithLease leased -> refusal(leased.command(), caller);
            case Compact compact -> Optional.empty();
            // Members raise alarms themselves, without a caller.
            case SwitchAlarm alarm ->
                    caller.equals(CallerIdentity.ANONYMOUS)
                            ? Optional.empty()
                            : auth.refusalToAdminister(caller);
            case ExpireLease _, PublishMember _, MetaChange _, FollowChange _, Login _ ->
                    Optional.empty();
        };
    }
}
