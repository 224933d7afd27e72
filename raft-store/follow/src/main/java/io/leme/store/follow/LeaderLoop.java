package io.leme.store.follow;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.leme.store.base.Ticker;
import io.leme.store.command.Fence;
import io.leme.store.command.FollowState;
import io.leme.store.command.FollowState.Phase;
import io.leme.store.command.MemberAlarm;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.config.AutoCompaction;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.follow.FollowerMembers.Question;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs one [FollowSession] after the other while this member leads, with the source's members in
/// turn. The copy has diverged when none of them continues it, and one has said so.
final class LeaderLoop implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderLoop.class);
    private static final Duration IDLE_CHECK = Duration.ofMillis(200);
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(50);

    /// After a failure that has cost the source nothing.
    private static final Duration LONG_PAUSE = Duration.ofSeconds(2);

    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

    /// A session that has copied for this long starts the pauses anew.
    private static final Duration STEADY = Duration.ofSeconds(10);

    private static final int QUICK_RETRIES = 30;
    private static final Duration REMINDER = Duration.ofMinutes(1);

    final LongAdder comparisons = new LongAdder();
    final FollowerMembers members;

    private final Replica replica;
    private final List<URI> endpoints;
    private final List<Steps> steps;
    private final RetryPause pause;

    /// The last of each endpoint, since a session last copied.
    private final Map<URI, Exception> failures = new LinkedHashMap<>();

    private final Set<URI> diverged = new HashSet<>();
    private final Set<String> logged = new HashSet<>();
    private final AtomicReference<@Nullable CompletableFuture<String>> requested =
            new AtomicReference<>();

    /// An operator's consent, which lasts until each endpoint was tried once.
    private CompletableFuture<String> acceptance = CompletableFuture.completedFuture("");

    private long loggedNanos;
    private volatile String problem = "";
    private volatile long compactionLimit;
    private volatile OptionalLong comparedNanos = OptionalLong.empty();
    private volatile long term = -1;
    private volatile @Nullable SourceMember connection;
    private OptionalLong followingNanos = OptionalLong.empty();
    private boolean needsFragments;
    private int quickRetries;
    private int current;

    /// Of one endpoint, so that a bad one does not delay the others.
    record Steps(CostlyStep snapshot, CostlyStep comparison, CostlyStep users) {
        void reset() {
            List.of(snapshot, comparison, users).forEach(CostlyStep::reset);
        }
    }

    LeaderLoop(Replica replica) {
        Ticker ticker = replica.parts.ticker();
        this.replica = replica;
        this.members = new FollowerMembers(replica);
        this.endpoints = replica.settings.endpoints().stream().distinct().toList();
        Supplier<CostlyStep> step = () -> new CostlyStep(ticker, endpoints.size());
        this.steps =
                endpoints.stream().map(_ -> new Steps(step.get(), step.get(), step.get())).toList();
        this.pause =
                new RetryPause(ticker, SHORTEST_PAUSE, LONGEST_PAUSE.dividedBy(endpoints.size()));
        boolean ownRetention =
                !(replica.parts.settings().member().maintenance().compaction()
                        instanceof AutoCompaction.Off);
        this.compactionLimit = ownRetention ? 0 : Long.MAX_VALUE;
        members.serve(Question.PROBLEM, () -> CompletableFuture.completedFuture(problem));
        members.serve(Question.ACCEPT, this::requestAcceptance);
    }

    @Override
    public void run() {
        while (!Thread.currentThread().isInterrupted()) {
            if (replica.changes.until(this::hasWork, IDLE_CHECK)) {
                runSession(endpoints.get(current));
            } else {
                endAcceptance("this member no longer leads a standby");
            }
        }
    }

    private boolean hasWork() {
        return replica.parts.leadership().isLeader()
                && (needsSource() || replica.parts.state().source().parts() > 0);
    }

    private boolean needsSource() {
        return replica.state().phase() != Phase.PROMOTED || replica.isFenced();
    }

    /// Whether this member still leads in the term in which the session has begun.
    boolean leads() {
        return replica.parts.leadership().isLeader() && replica.parts.leadership().term() == term;
    }

    private void runSession(URI endpoint) {
        followingNanos = OptionalLong.empty();
        try {
            settle();
            if (needsSource()) {
                follow(endpoint);
            }
            pause.reset();
            quickRetries = 0;
            problem = "";
        } catch (IOException | RuntimeException failure) {
            needsFragments =
                    failure instanceof StatusRuntimeException call
                            && call.getStatus().getCode() == Status.Code.RESOURCE_EXHAUSTED;
            report(endpoint, failure);
            if (failures.size() == endpoints.size()) {
                conclude();
            }
            current = (current + 1) % endpoints.size();
            FollowState before = replica.state();
            replica.changes.until(
                    () -> !replica.state().equals(before) || requested.get() != null,
                    pauseAfter(failure));
        }
    }

    /// Ends what earlier sessions have left, for which it needs no source.
    private void settle() {
        long now = replica.parts.leadership().term();
        FollowState state = replica.current();
        if (now != term) {
            // Nothing tells a new leader how old the attempt is.
            replica.update(it ->
                    it.phase() == Phase.PROMOTING
                            ? it.aborted("the standby has restarted or changed its leader")
                            : it);
            endAcceptance("the leader has changed");
            failures.clear();
            diverged.clear();
            term = now;
        }
        replica.unstage(state.session());
        CompletableFuture<String> request = requested.getAndSet(null);
        if (request != null) {
            acceptance.complete("the command was given again");
            acceptance = request;
            failures.clear();
            steps.forEach(Steps::reset);
            pause.reset();
        }
    }

    private void follow(URI endpoint) throws IOException {
        try (var source = replica.connect(endpoint)) {
            connection = source;
            FollowState state = replica.state();
            if (state.isCurrentCopy()
                    && replica.parts.state().alarms().stream()
                            .anyMatch(alarm -> alarm.kind() == MemberAlarm.Kind.NO_SPACE)
                    && new SourceIdentity(replica).mayBeSource(source)) {
                // Nothing else can free space on a standby.
                new MetadataPoller(replica, source, state.session()).compact(compactionLimit);
            }
            requireNoAlarm();
            new FollowSession(replica, source, this).run();
        } finally {
            connection = null;
            if (replica.since(followingNanos.orElseGet(replica::nanos)).compareTo(STEADY) > 0) {
                steps().reset();
                pause.reset();
            }
        }
    }

    private Duration pauseAfter(Exception failure) {
        if (replica.isFenced() && quickRetries < QUICK_RETRIES) {
            // Its successor takes over in a moment, and until then this cluster serves stale reads.
            quickRetries++;
            return SHORTEST_PAUSE.multipliedBy(2);
        }
        boolean unanswered =
                failure instanceof StatusRuntimeException call && SourceMember.isTransient(call);
        boolean cheap =
                unanswered
                        || !replica.state().isFollower()
                        || !replica.parts.state().alarms().isEmpty();
        return Collections.min(List.of(pause.next(), cheap ? LONG_PAUSE : LONGEST_PAUSE));
    }

    private void report(URI endpoint, Exception failure) {
        failures.put(endpoint, failure);
        if (failure instanceof FollowException.Diverged) {
            diverged.add(endpoint);
        }
        problem =
                failures.entrySet().stream()
                        .map(each -> describe(each.getKey(), each.getValue()))
                        .collect(Collectors.joining("; "));
        if (replica.since(loggedNanos).abs().compareTo(REMINDER) > 0) {
            logged.clear();
            loggedNanos = replica.nanos();
        }
        String line = describe(endpoint, failure);
        if (hasWork() && !Thread.currentThread().isInterrupted() && logged.add(line)) {
            LOG.warn("{}", line);
            LOG.debug("the session has failed", failure);
        }
    }

    private static String describe(URI endpoint, Exception failure) {
        return "cannot follow " + endpoint + ": " + SourceCheck.describe(failure);
    }

    /// Each endpoint has failed. Once the state has diverged, no member passes calls to the source.
    private void conclude() {
        acceptance.complete(problem);
        if (diverged.isEmpty() || !replica.state().isCurrentCopy() || !leads()) {
            return;
        }
        try {
            if (haveMostDiverged()
                    && failures.values().stream()
                            .anyMatch(FollowException.Damaged.class::isInstance)) {
                LOG.error("{}; raising a CORRUPT alarm", problem);
                var alarm =
                        new MemberAlarm(
                                replica.parts.leadership().self(), MemberAlarm.Kind.CORRUPT);
                replica.propose(new SwitchAlarm(alarm, true));
            }
            replica.update(now ->
                    now.isCurrentCopy()
                            ? (now.phase() == Phase.PROMOTING ? now.aborted(problem) : now)
                                    .withSource(now.source().at(now.source().endpoints(), 0))
                            : now);
            pause.reset();
        } catch (StoreErrorException failure) {
            LOG.debug("the divergence was not recorded", failure);
        }
    }

    boolean haveMostDiverged() {
        return 2 * diverged.size() > endpoints.size();
    }

    private CompletableFuture<String> requestAcceptance() {
        var request = new CompletableFuture<String>();
        if (!requested.compareAndSet(null, request)) {
            return StoreError.TOO_MANY_REQUESTS.failedFuture();
        }
        if (!replica.state().hasDiverged() && requested.compareAndSet(request, null)) {
            return StoreError.FOLLOW_CONFLICT.failedFuture();
        }
        replica.changes.signal();
        return request;
    }

    boolean isAccepted() {
        return !acceptance.isDone();
    }

    private void endAcceptance(String answer) {
        acceptance.complete(answer);
        Optional.ofNullable(requested.getAndSet(null)).ifPresent(it -> it.complete(answer));
    }

    Steps steps() {
        return steps.get(current);
    }

    @Nullable SourceMember connection() {
        return connection;
    }

    void requireNoAlarm() {
        for (MemberAlarm alarm : replica.parts.state().alarms()) {
            if (!Fence.isFence(alarm)) {
                throw new FollowException(
                        "the standby has a %s alarm, and goes on when that is disarmed"
                                .formatted(alarm.kind().etcdName()));
            }
        }
    }

    void importing() {
        comparedNanos = OptionalLong.empty();
        problem = "";
        limitCompaction(compactionLimit == Long.MAX_VALUE ? Long.MAX_VALUE : 0);
    }

    void following() {
        steps().snapshot().forgetFailure();
        followingNanos = OptionalLong.of(replica.nanos());
        problem = "";
        failures.clear();
        diverged.clear();
        logged.clear();
        endAcceptance("");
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
