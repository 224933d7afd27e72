package io.leme.store.server.metrics;

import io.leme.store.base.Histogram;
import io.leme.store.base.Ticker;
import io.leme.store.command.AuthChange;
import io.leme.store.command.Command;
import io.leme.store.command.Compact;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.ExpireLease;
import io.leme.store.command.FollowChange;
import io.leme.store.command.GrantLease;
import io.leme.store.command.Login;
import io.leme.store.command.MemberChange;
import io.leme.store.command.MetaChange;
import io.leme.store.command.PublishMember;
import io.leme.store.command.Put;
import io.leme.store.command.Result;
import io.leme.store.command.RevokeLease;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.command.Transaction;
import io.leme.store.command.WrappedCommand;
import io.leme.store.error.StoreError;
import io.leme.store.telemetry.Labels;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/// Measures how long commands take to apply, by operation and result (etcd:
/// `apply_duration_seconds`). All commands of a log entry become visible together, so each of them
/// takes as long as the entry.
///
/// Threads: the apply thread records, any may read.
public final class ApplyLatencyMetrics {
    /// etcd's own limit.
    private static final long SLOW_NANOS = Duration.ofMillis(100).toNanos();

    private static final double FIRST_SECONDS = 0.0001;
    private static final int BUCKETS = 20;

    private final Ticker ticker;
    private final Map<Kind, Histogram> seconds = new ConcurrentHashMap<>();
    private final LongAdder slow = new LongAdder();
    private long beganNanos;

    /// @param operation etcd's name of it
    private record Kind(String operation, boolean success) {
        Labels labels() {
            return Labels.of("version", "v3")
                    .and("op", operation)
                    .and("success", Boolean.toString(success));
        }
    }

    ApplyLatencyMetrics(Ticker ticker) {
        this.ticker = ticker;
    }

    /// Has to be called before an entry is applied.
    public void begin() {
        beganNanos = ticker.nanos();
    }

    /// Records applied commands of the entry, with one result for each.
    void applied(List<Command> commands, List<Result> results) {
        long took = ticker.nanos() - beganNanos;
        // Most entries have commands of one kind only, which are recorded together.
        int from = 0;
        for (int i = 0; i < results.size(); i++) {
            Kind kind = kind(commands.get(i), results.get(i));
            boolean last = i + 1 == results.size();
            if (last || !kind.equals(kind(commands.get(i + 1), results.get(i + 1)))) {
                add(kind, took, i + 1 - from);
                from = i + 1;
            }
        }
        if (took > SLOW_NANOS) {
            slow.add(results.size());
        }
    }

    private static Kind kind(Command command, Result result) {
        return new Kind(operation(command), isSuccess(result));
    }

    private void add(Kind kind, long nanos, int times) {
        if (!kind.operation().isEmpty()) {
            seconds.computeIfAbsent(kind, fresh -> new Histogram(FIRST_SECONDS, BUCKETS))
                    .recordNanos(nanos, times);
        }
    }

    /// As in etcd, a request for a compacted revision does not count as a failure.
    private static boolean isSuccess(Result result) {
        return !(result instanceof Result.Rejected refused)
                || refused.error() == StoreError.COMPACTED;
    }

    /// Empty for what etcd does not time.
    private static String operation(Command command) {
        return switch (command) {
            case Put put -> "Put";
            case DeleteRange delete -> "DeleteRange";
            case Transaction txn -> "Txn";
            case Compact compact -> "Compaction";
            case GrantLease grant -> "LeaseGrant";
            case RevokeLease _, ExpireLease _ -> "LeaseRevoke";
            case SwitchAlarm alarm -> "Alarm";
            case Login login -> "Authenticate";
            case WrappedCommand wrapped -> operation(wrapped.command());
            case AuthChange change -> operation(change);
            case PublishMember _, MemberChange _, MetaChange _, FollowChange _ -> "";
        };
    }

    private static String operation(AuthChange change) {
        return switch (change) {
            case AuthChange.Enable enable -> "AuthEnable";
            case AuthChange.Disable disable -> "AuthDisable";
            case AuthChange.AddUser add -> "AuthUserAdd";
            case AuthChange.DeleteUser delete -> "AuthUserDelete";
            case AuthChange.ChangePassword password -> "AuthUserChangePassword";
            case AuthChange.GrantRole grant -> "AuthUserGrantRole";
            case AuthChange.RevokeRole revoke -> "AuthUserRevokeRole";
            case AuthChange.AddRole add -> "AuthRoleAdd";
            case AuthChange.DeleteRole delete -> "AuthRoleDelete";
            case AuthChange.GrantPermission grant -> "AuthRoleGrantPermission";
            case AuthChange.RevokePermission revoke -> "AuthRoleRevokePermission";
        };
    }

    Map<Labels, Histogram> seconds() {
        Map<Labels, Histogram> series = new HashMap<>();
        seconds.forEach((kind, histogram) -> series.put(kind.labels(), histogram));
        return series;
    }

    /// The number of commands that took longer than 100 ms.
    long slow() {
        return slow.sum();
    }
}
