package io.leme.store.apply;

import io.leme.store.command.AuthChange;
import io.leme.store.command.Command;
import io.leme.store.command.Compact;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.ExpireLease;
import io.leme.store.command.FollowChange;
import io.leme.store.command.GrantLease;
import io.leme.store.command.Login;
import io.leme.store.command.MemberAlarm;
import io.leme.store.command.MemberChange;
import io.leme.store.command.MetaChange;
import io.leme.store.command.PublishMember;
import io.leme.store.command.Put;
import io.leme.store.command.RevokeLease;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.command.Transaction;
import io.leme.store.command.WrappedCommand;
import io.leme.store.error.StoreError;
import java.util.List;
import java.util.Optional;

/// Decides which commands a raised alarm forbids. Without space, commands that add data are
/// refused, and those that free space are allowed. With a corrupt member, all changes of keys are
/// refused, because they could be decided on wrong data.
final class AlarmCheck {
    private AlarmCheck() {}

    static Optional<StoreError> refusal(List<MemberAlarm> raised, Command command) {
        if (has(raised, MemberAlarm.Kind.CORRUPT) && changesKeys(command)) {
            return Optional.of(StoreError.CORRUPT);
        }
        return has(raised, MemberAlarm.Kind.NO_SPACE) && needsSpace(command)
                ? Optional.of(StoreError.NO_SPACE)
                : Optional.empty();
    }

    private static boolean has(List<MemberAlarm> raised, MemberAlarm.Kind kind) {
        return raised.stream().anyMatch(alarm -> alarm.kind() == kind);
    }

    static boolean changesKeys(Command command) {
        return switch (command) {
            case Put _, DeleteRange _, Transaction _, Compact _ -> true;
            case GrantLease _, RevokeLease _, ExpireLease _ -> true;
            case WrappedCommand wrapped -> changesKeys(wrapped.command());
            case FollowChange _ -> false;
            case PublishMember _, MemberChange _, MetaChange _ -> false;
            case SwitchAlarm _, AuthChange _, Login _ -> false;
        };
    }

    private static boolean needsSpace(Command command) {
        return switch (command) {
            case Put _, GrantLease _ -> true;
            case Transaction txn -> !txn.puts().isEmpty();
            case WrappedCommand wrapped -> needsSpace(wrapped.command());
            case FollowChange change ->
                    change instanceof FollowChange.Copy copy && copy.needsSpace();
            case DeleteRange _, Compact _, RevokeLease _, ExpireLease _ -> false;
            case PublishMember _, MemberChange _, MetaChange _ -> false;
            case SwitchAlarm _, AuthChange _, Login _ -> false;
        };
    }
}
