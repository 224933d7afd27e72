package io.leme.store.follow;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.leme.store.command.Alarm;
import io.leme.store.command.Fence;
import io.leme.store.command.FollowState;
import io.leme.store.command.MetaChange;
import io.leme.store.config.AutoCompaction;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.storage.StateFormat;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs one [FollowSession] after the other while this member leads, with the source's members in
/// turn.
final class LeaderLoop implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderLoop.class);

    /// The peer call that only members with `--follow` answer, with their [#problem].
    private static final byte PROBLEM = 41;

    private static final Duration IDLE_CHECK = Duration.ofMillis(200);
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(50);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);

    /// After an import that keeps failing, because each attempt reads all keys of the source.
    private static final Duration LONGEST_COSTLY_PAUSE = Duration.ofMinutes(1);

    private static final int QUICK_RETRIES = 30;
    private static final Duration REMINDER = Duration.ofMinutes(1);

    final LongAdder comparisons = new LongAdder();

    private final Replica replica;
    private final Set<String> logged = new HashSet<>();
    private long loggedNanos;
    private volatile String problem = "";
    private volatile long compactionLimit;
    private volatile OptionalLong comparedNanos = OptionalLong.empty();
    private boolean needsFragments;
    private int failures;
    private int failedImports;

    LeaderLoop(Replica replica) {
        this.replica = replica;
        boolean ownRetention =
                !(replica.parts.settings().member().maintenance().compaction()
                        instanceof AutoCompaction.Off);
        this.compactionLimit = ownRetention ? 0 : Long.MAX_VALUE;
        replica.parts
                .peers()
                .serve(
                        PROBLEM,
                        _ ->
                                CompletableFuture.completedFuture(
                                        problem.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public void run() {
        List<URI> endpoints = replica.settings.endpoints();
        int next = 0;
        while (!Thread.currentThread().isInterrupted()) {
            if (replica.changes.until(this::hasWork, IDLE_CHECK)
                    && !runSession(endpoints.get(next))) {
                next = (next + 1) % endpoints.size();
            }
        }
    }

    private boolean hasWork() {
        return replica.parts.leadership().isLeader()
                && (replica.state().phase() != FollowState.Phase.PROMOTED || replica.isFenced());
    }

    private boolean runSession(URI endpoint) {
        long revision = replica.revision();
        int imports = failedImports;
        try (var source = replica.connect(endpoint)) {
            FollowState state = replica.state();
            if (state.isCurrentCopy()
                    && replica.parts.state().alarms().stream()
                            .anyMatch(alarm -> alarm.kind() == Alarm.Kind.NO_SPACE)) {
                // Nothing else can free space on a follower.
                new MetadataPoller(replica, source, state.session()).compact(compactionLimit);
            }
            requireNoAlarm();
            new FollowSession(replica, source, this).run();
            failures = 0;
            problem = "";
            return true;
        } catch (IOException | RuntimeException failure) {
            needsFragments =
                    failure instanceof StatusRuntimeException call
                            && call.getStatus().getCode() == Status.Code.RESOURCE_EXHAUSTED;
            report(endpoint, failure);
        }
        failures = replica.revision() > revision ? 0 : failures + 1;
        Duration pause =
                failedImports > imports
                        ? backOff(2 * failedImports, LONGEST_COSTLY_PAUSE)
                        : backOff(failures, LONGEST_PAUSE);
        if (replica.isFenced() && failures < QUICK_RETRIES) {
            // Its successor takes over in a moment, and until then this cluster serves stale reads.
            pause = SHORTEST_PAUSE.multipliedBy(2);
        }
        FollowState before = replica.state();
        replica.changes.until(() -> !replica.state().equals(before), pause);
        return false;
    }

    private static Duration backOff(int doublings, Duration longest) {
        return Collections.min(
                List.of(longest, SHORTEST_PAUSE.multipliedBy(1L << Math.min(doublings, 16))));
    }

    private void report(URI endpoint, Exception failure) {
        problem = "cannot follow " + endpoint + ": " + FollowException.describe(failure);
        if (failure instanceof StoreErrorException refused
                && refused.error() == StoreError.REQUEST_TOO_LARGE) {
            problem = "a value of the source is too large; raise --max-request-bytes";
        }
        if (replica.since(loggedNanos).abs().compareTo(REMINDER) > 0) {
            logged.clear();
            loggedNanos = replica.nanos();
        }
        if (hasWork() && !Thread.currentThread().isInterrupted() && logged.add(problem)) {
            LOG.warn("{}", problem);
            LOG.debug("the session has failed", failure);
        }
    }

    void requireNoAlarm() {
        for (Alarm alarm : replica.parts.state().alarms()) {
            if (!Fence.isFence(alarm)) {
                throw new FollowException(
                        "the follower has a %s alarm, and goes on when that is disarmed"
                                .formatted(alarm.kind().etcdName()));
            }
        }
    }

    /// Requires that all members have `--follow`, and so know the format that it raises.
    void awaitAllMembers() {
        List<Long> members = replica.parts.members().get();
        for (long member : members) {
            try {
                Waits.result(problemOf(member));
            } catch (StoreErrorException silent) {
                throw new FollowException(
                        "waiting for member %x to run with --follow".formatted(member));
            }
        }
        replica.propose(new MetaChange.RaiseFormat(StateFormat.FOLLOWING, members));
    }

    /// Why the last session of a member has failed; empty while one runs.
    CompletableFuture<String> problemOf(long member) {
        return member == replica.parts.leadership().self()
                ? CompletableFuture.completedFuture(problem)
                : replica.parts
                        .peers()
                        .call(member, PROBLEM, new byte[0], Duration.ofSeconds(1))
                        .thenApply(text -> new String(text, StandardCharsets.UTF_8));
    }

    /// Counts as a failure until [#following] is called.
    void importing() {
        failedImports++;
        comparedNanos = OptionalLong.empty();
        problem = "";
        limitCompaction(compactionLimit == Long.MAX_VALUE ? Long.MAX_VALUE : 0);
    }

    void following() {
        failedImports = 0;
        problem = "";
        logged.clear();
    }

    /// One that fails counts too, so that a source that it overloads gets a rest.
    void comparing() {
        comparedNanos = OptionalLong.of(replica.nanos());
    }

    Duration untilComparison() {
        OptionalLong last = comparedNanos;
        return last.isEmpty()
                ? Duration.ZERO
                : replica.settings.checkInterval().minus(replica.since(last.getAsLong()));
    }

    boolean needsFragments() {
        return needsFragments;
    }

    long compactionLimit() {
        return compactionLimit;
    }

    void limitCompaction(long revision) {
        compactionLimit = revision;
    }
}
