package io.leme.store.ratis.health;

import io.leme.store.base.Ticker;
import io.leme.store.consensus.Health;
import io.leme.store.consensus.Health.DiskSpace;
import io.leme.store.consensus.Health.Part;
import io.leme.store.consensus.Health.Verdict;
import io.leme.store.ratis.leadership.SchedulingDelay;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the rounds of the judgment, and logs and publishes their verdicts.
///
/// Threads: [#check] has one of its own, because any other may be the one that hangs.
public final class HealthMonitor implements Health {
    private static final Logger LOG = LoggerFactory.getLogger(HealthMonitor.class);

    /// Disks are no quicker where the election timeout is short.
    private static final long MIN_ROUND_MILLIS = 500;

    /// A busy or restarting member misses a few rounds.
    private static final int ROUNDS_TO_BREAK = 8;

    private final Duration round;
    private final HealthJudge judge;
    private final HealthExchange exchange;
    private final SyncTimes syncs;
    private final LongSupplier appliedIndex;
    private final SchedulingDelay scheduling;
    private final Ticker electionTicker;
    private final Map<Part, BooleanSupplier> stalls = new ConcurrentHashMap<>();
    private final List<Consumer<Verdict>> listeners = new CopyOnWriteArrayList<>();
    private volatile LongSupplier readFailures = () -> 0;
    private volatile Supplier<DiskSpace> space = () -> DiskSpace.ENOUGH;
    private volatile BooleanSupplier diverged = () -> false;
    private volatile Verdict verdict = Verdict.ALONE;
    private final CompletableFuture<Void> spared = new CompletableFuture<>();
    private volatile boolean damaged;
    private volatile boolean hasStall;
    private volatile Map<Link, Integer> failedRounds = Map.of();
    private long readFailuresBefore;
    private long checkedNanos;

    /// @param electionTicker no round is run while it stands still
    public HealthMonitor(
            Duration electionTimeout,
            HealthExchange exchange,
            SyncTimes syncs,
            LongSupplier appliedIndex,
            SchedulingDelay scheduling,
            Ticker electionTicker) {
        this.round = Duration.ofMillis(Math.max(MIN_ROUND_MILLIS, electionTimeout.toMillis() / 2));
        this.judge = new HealthJudge(round);
        this.exchange = exchange;
        this.syncs = syncs;
        this.appliedIndex = appliedIndex;
        this.scheduling = scheduling;
        this.electionTicker = electionTicker;
        checkedNanos = electionTicker.nanos();
    }

    /// The usual time between two calls of [#check].
    public Duration round() {
        return round;
    }

    /// Adds the sensors of [Stalls].
    public void watch(Map<Part, BooleanSupplier> sensors) {
        stalls.putAll(sensors);
    }

    /// Makes the verdict [Verdict#DIVERGED] while `hasDiverged` is true, whatever else is wrong.
    public void watchLineage(BooleanSupplier hasDiverged) {
        diverged = hasDiverged;
    }

    @Override
    public void watchReads(BooleanSupplier blocked, LongSupplier failures) {
        stalls.put(Part.READS, blocked);
        readFailures = failures;
    }

    @Override
    public void watchSpace(Supplier<DiskSpace> measured) {
        space = measured;
    }

    @Override
    public void damaged(Runnable whenSpared) {
        var _ = spared.thenRun(whenSpared);
        damaged = true;
    }

    @Override
    public Verdict verdict() {
        return verdict;
    }

    @Override
    public void onVerdict(Consumer<Verdict> listener) {
        listeners.add(listener);
    }

    @Override
    public Set<Link> brokenLinks() {
        return failedRounds.entrySet().stream()
                .filter(each -> each.getValue() == ROUNDS_TO_BREAK)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /// Whether another member has last reported that it is fit to lead.
    public boolean isHealthy(long member) {
        return exchange.lastReport(member).filter(HealthReport::isFit).isPresent();
    }

    /// Whether the last round found neither a sickness nor a stall that may become one.
    public boolean isCalm() {
        return !hasStall && verdict.sick().isEmpty();
    }

    /// Runs one round.
    public void check() {
        long now = electionTicker.nanos();
        if (now == checkedNanos) {
            return;
        }
        checkedNanos = now;
        Vitals own = measure();
        hasStall = !own.stalled().isEmpty();
        PeerView view = exchange.view(round);
        failedRounds =
                view.brokenLinks()
                        .collect(
                                Collectors.toMap(
                                        link -> link,
                                        link ->
                                                Math.min(
                                                        ROUNDS_TO_BREAK,
                                                        failedRounds.getOrDefault(link, 0) + 1),
                                        Math::max));
        HealthJudge.Judgment judgment = judge.judge(own, view);
        Verdict before = verdict;
        verdict = diverged.getAsBoolean() ? Verdict.DIVERGED : judgment.verdict();
        HealthReport report = judgment.report();
        // Streams that were opened before the fork was known still carry reports.
        exchange.send(verdict.isSick(Part.LINEAGE) ? HealthReport.unfit(report.member()) : report);
        if (judgment.needsSync() && !own.stalled().contains(Part.LOG)) {
            syncs.probeIfIdle();
        }
        listeners.forEach(listener -> listener.accept(verdict));
        logChange(before, verdict);
        if (judgment.spared() && !verdict.isSick(Part.LINEAGE)) {
            spared.complete(null);
        }
    }

    private Vitals measure() {
        Set<Part> stalled = EnumSet.noneOf(Part.class);
        stalls.forEach((part, sensor) -> {
            if (sensor.getAsBoolean()) {
                stalled.add(part);
            }
        });
        OptionalLong syncNanos = syncs.takeMeanNanos();
        if (syncNanos.isEmpty() && syncs.isProbing()) {
            stalled.add(Part.LOG);
        }
        long failures = readFailures.getAsLong();
        boolean readFailed = failures != readFailuresBefore;
        readFailuresBefore = failures;
        return new Vitals(
                stalled,
                syncNanos,
                readFailed,
                damaged,
                space.get(),
                appliedIndex.getAsLong(),
                scheduling.nanos());
    }

    private static void logChange(Verdict before, Verdict now) {
        if (!now.sick().equals(before.sick())) {
            now.sick()
                    .ifPresentOrElse(
                            part -> LOG.warn("this member is sick: {}", part.symptom()),
                            () -> LOG.info("this member is healthy again"));
        }
        if (now.aside() && !before.aside()) {
            LOG.warn("stepping aside: clients are turned away, because the others are healthier");
        } else if (before.aside() && !now.aside()) {
            LOG.info(
                    "serving clients again{}",
                    now.sick().isPresent() ? ", because the others are no healthy quorum" : "");
        }
    }
}
