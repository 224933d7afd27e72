package io.leme.store.service.maintenance;

import io.leme.store.command.MemberAlarm;
import io.leme.store.consensus.Health.Part;
import io.leme.store.consensus.Health.Verdict;
import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.ReadIndex;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.ReadViewSource;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// The checks of etcd's `/health`, `/livez` and `/readyz`. Its two reads also fail by the verdict
/// on this member, because they touch no disk.
public final class HealthChecks {
    private static final Optional<String> HEALTHY = Optional.empty();

    private final LeaderView leadership;
    private final ReadIndex readIndex;
    private final ReadViewSource views;
    private final Duration timeout;
    private final MemberState memberState;
    private final HealthCheckCounters checks = new HealthCheckCounters();

    /// The alarms of the cluster, whether this member is a learner, and the verdict on its health.
    public record MemberState(
            Supplier<List<MemberAlarm>> alarms,
            BooleanSupplier learner,
            Supplier<Verdict> verdict) {}

    public HealthChecks(
            LeaderView leadership,
            ReadIndex readIndex,
            ReadViewSource views,
            Duration timeout,
            MemberState memberState) {
        this.memberState = memberState;
        this.leadership = leadership;
        this.readIndex = readIndex;
        this.views = views;
        this.timeout = timeout;
    }

    /// The results of the checks so far.
    public HealthCheckCounters counters() {
        return checks;
    }

    /// etcd's names of the alarms that are raised.
    public List<String> alarms() {
        return memberState.alarms.get().stream()
                .map(alarm -> alarm.kind().etcdName())
                .distinct()
                .toList();
    }

    /// Fails when an alarm reports corrupt data of any member.
    public CompletableFuture<Optional<String>> dataCorruption() {
        return CompletableFuture.completedFuture(
                alarms().contains("CORRUPT") ? Optional.of("alarm activated: CORRUPT") : HEALTHY);
    }

    /// Fails on a learner.
    public CompletableFuture<Optional<String>> nonLearner() {
        return CompletableFuture.completedFuture(
                memberState.learner.getAsBoolean() ? Optional.of("member is a learner") : HEALTHY);
    }

    /// This member's view of Raft, as a JSON object with the names of etcd's `raft.status`.
    public String raftStatus() {
        return String.format(
                Locale.ROOT,
                "{\"id\":\"%x\",\"term\":%d,\"commit\":%d,\"lead\":\"%x\",\"applied\":%d}",
                leadership.self(),
                leadership.term(),
                leadership.committedIndex(),
                leadership.leader().orElse(0),
                leadership.appliedIndex());
    }

    public boolean hasLeader() {
        return leadership.leader().isPresent();
    }

    /// Reads this member's own state. Returns the error, or empty when it succeeds.
    public CompletableFuture<Optional<String>> serializableRead() {
        return CompletableFuture.completedFuture(read());
    }

    /// Waits for a read index and reads the state. Returns the error, or empty when it succeeds.
    public CompletableFuture<Optional<String>> linearizableRead() {
        Optional<String> aside = memberState.verdict.get().whyAside();
        if (aside.isPresent()) {
            return CompletableFuture.completedFuture(aside);
        }
        return readIndex
                .await()
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                // Not on the thread that completes the read index: the read waits while another
                // member's state is installed.
                .handleAsync(
                        (passed, failure) -> failure == null ? read() : reason(failure),
                        Thread::startVirtualThread);
    }

    private Optional<String> read() {
        Optional<Part> hung = memberState.verdict.get().hung();
        if (hung.isPresent()) {
            return Optional.of(hung.get().subject() + " hangs");
        }
        try (ReadView view = views.open()) {
            return view.revision() > 0 ? HEALTHY : Optional.of("no revision");
        } catch (StoreErrorException failure) {
            return Optional.of(failure.error().text());
        }
    }

    private static Optional<String> reason(Throwable failure) {
        Throwable cause = StoreErrorException.causeOf(failure);
        return Optional.of(
                cause instanceof TimeoutException
                        ? "context deadline exceeded"
                        : "" + cause.getMessage());
    }
}
