package io.leme.bench.verify;

import io.leme.bench.verify.RoundReport.FaultSpan;
import io.leme.bench.verify.RoundReport.GuaranteeViolation;
import io.leme.bench.verify.RoundReport.InjectedAnomaly;
import io.leme.testbed.cluster.LocalServer;
import io.leme.testbed.load.Polling;
import io.leme.testbed.load.Polling.Condition;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// What the clients, faults and checks on one cluster share: the plan, the random numbers, and the
/// findings for the report. Closing it interrupts all clients.
///
/// Clients may add latencies and violations on any thread.
public final class RoundContext implements AutoCloseable {
    private static final int MAX_BOUNDS_WITH_PROGRESS = 10;

    private final RoundPlan plan;
    private final SplittableRandom seeds;
    private final Supplier<List<? extends LocalServer>> servers;
    private final LatencySeries latencies = new LatencySeries();
    private final Queue<GuaranteeViolation> violations = new ConcurrentLinkedQueue<>();
    private final List<FaultSpan> faults = new ArrayList<>();
    private final List<InjectedAnomaly> anomalies = new ArrayList<>();
    private final List<ClientThreads> clients = new ArrayList<>();
    private final AtomicLong values = new AtomicLong();

    /// The longest wait for service.
    private long recoveryNanos;

    /// @param servers all at present, which each wait supervises
    public RoundContext(RoundPlan plan, Supplier<List<? extends LocalServer>> servers) {
        this.servers = servers;
        this.plan = plan;
        this.seeds = plan.random().split();
    }

    public RoundPlan plan() {
        return plan;
    }

    /// A generator for one client, which follows from the seed.
    public SplittableRandom newRandom() {
        return seeds.split();
    }

    public static <T> T any(List<T> all, RandomGenerator random) {
        return all.get(random.nextInt(all.size()));
    }

    public ClientThreads newClients() {
        clients.add(new ClientThreads(this));
        return clients.getLast();
    }

    /// A value that no other request has.
    public String uniqueValue() {
        return "v" + values.incrementAndGet();
    }

    public LatencySeries latencies() {
        return latencies;
    }

    public void add(GuaranteeViolation violation) {
        violations.add(violation);
    }

    public void add(FaultSpan fault) {
        faults.add(fault);
    }

    public void add(InjectedAnomaly anomaly) {
        anomalies.add(anomaly);
    }

    /// Records a violation that is detected now.
    public void addViolation(Guarantee guarantee, String format, Object... values) {
        add(guarantee.broken(System.nanoTime(), format, values));
    }

    public void addRecovery(long nanos) {
        recoveryNanos = Math.max(recoveryNanos, nanos);
    }

    public boolean hasViolations() {
        return !violations.isEmpty();
    }

    /// Records a violation unless the condition holds within the bound.
    public void require(Guarantee guarantee, String otherwise, Condition<IOException> condition)
            throws IOException, InterruptedException {
        require(guarantee, otherwise, condition, _ -> false);
    }

    /// Waits for a condition, and reports a violation if it times out. The timeout starts again, up
    /// to nine times, while the work progresses, because a busy machine needs longer.
    public void require(
            Guarantee guarantee,
            String otherwise,
            Condition<IOException> condition,
            LongPredicate progressedSince)
            throws IOException, InterruptedException {
        long from = System.nanoTime();
        for (int bounds = 1; timesOut(condition); bounds++, from = System.nanoTime()) {
            if (bounds == MAX_BOUNDS_WITH_PROGRESS || !progressedSince.test(from)) {
                addViolation(guarantee, "%s", otherwise);
                return;
            }
        }
    }

    public boolean timesOut(Condition<IOException> condition)
            throws IOException, InterruptedException {
        return timesOut(plan.bound(), Polling.NORMAL, condition);
    }

    /// Waits for a condition. After a violation no wait blocks or times out, so that the round ends
    /// with its first cause.
    public boolean timesOut(Duration longest, Duration interval, Condition<IOException> condition)
            throws IOException, InterruptedException {
        return !Polling.until(longest, interval, () -> !supervise() || condition.holds());
    }

    /// Restarts the servers that were allowed to exit, as a service manager would, and reports one
    /// that was not. It skips those that a fault has claimed.
    ///
    /// @return false after any violation
    public boolean supervise() throws IOException {
        for (LocalServer server : servers.get()) {
            if (!hasViolations() && !server.isClaimed() && !server.isAlive()) {
                if (server.mayExit()) {
                    server.start();
                } else {
                    String log = server.process().logTail();
                    addViolation(Guarantee.CRASH, "%s has exited:\n%s", server, log);
                }
            }
        }
        return !hasViolations();
    }

    public RoundReport report(String cluster) {
        var found = violations.stream().sorted(Comparator.comparingLong(GuaranteeViolation::nanos));
        return new RoundReport(
                plan.seed(), cluster, latencies, faults, recoveryNanos, found.toList(), anomalies);
    }

    @Override
    public void close() {
        clients.forEach(ClientThreads::interrupt);
    }
}
