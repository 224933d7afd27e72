package io.leme.testbed.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LoadDriverTest {
    private static final Phases SHORT = new Phases(Duration.ofMillis(50), Duration.ofMillis(300));

    private static final Duration LONGEST = Duration.ofMinutes(1);

    private static final int CONNECTIONS = 3;

    private final ScheduledExecutorService server = Executors.newScheduledThreadPool(1);

    @AfterEach
    void stop() {
        server.shutdownNow();
    }

    @Test
    void aClosedLoopKeepsItsNumberOfRequestsInFlight() throws InterruptedException {
        AtomicInteger open = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        Load load =
                load((connection, done) -> {
                    most.accumulateAndGet(open.incrementAndGet(), Math::max);
                    after(
                            1,
                            () -> {
                                open.decrementAndGet();
                                done.succeeded();
                            });
                });

        Measurement measurement = run(load, new Pace.ClosedLoop(7));

        assertThat(most).hasValue(7);
        assertThat(open).hasValue(0);
        assertThat(measurement.operations()).isPositive();
        assertThat(measurement.failures()).isZero();
    }

    @Test
    void anOpenLoopCountsTheWaitForAStalledServerAsLatency() throws InterruptedException {
        Load load = load((connection, done) -> after(20, done::succeeded));

        Measurement measurement =
                run(load, new Pace.OpenLoop(200, 1), found -> found.latencyMillis(99) > 100);

        assertThat(measurement.latencyMillis(99))
                .as("a request that was due while another held the only slot")
                .isGreaterThan(100);
    }

    /// Every request that is due before the end is sent, however late the machine wakes up.
    @Test
    void anOpenLoopKeepsARateAboveItsTimerResolution() throws InterruptedException {
        double perNano = 5500 / 1e9;
        AtomicLong arrivals = new AtomicLong();
        AtomicLong firstAt = new AtomicLong();
        Load load =
                load((connection, done) -> {
                    if (arrivals.getAndIncrement() == 0) {
                        firstAt.set(System.nanoTime());
                    }
                    done.succeeded();
                });
        long end = System.nanoTime() + SHORT.warmUp().plus(SHORT.measure()).toNanos();

        Measurement measurement = new LoadDriver(load, new Pace.OpenLoop(5500, 1000), SHORT).run();

        long most = (long) (perNano * SHORT.warmUp().plus(SHORT.measure()).toNanos()) + 6;
        long least = (long) (perNano * (end - firstAt.get())) - 6;
        assertThat(arrivals.get()).isBetween(least, most);
        assertThat(measurement.operations()).isLessThanOrEqualTo(arrivals.get());
    }

    @Test
    void anInterruptEndsARunEarly() throws InterruptedException {
        var started = new Semaphore(0);
        Load load =
                load((connection, done) -> {
                    started.release();
                    after(1, done::succeeded);
                });
        var phases = new Phases(Duration.ofHours(1), Duration.ofHours(1));
        var driver = new LoadDriver(load, new Pace.ClosedLoop(1), phases);
        Thread run =
                Thread.ofPlatform()
                        .start(() ->
                                assertThatThrownBy(driver::run)
                                        .isInstanceOf(InterruptedException.class));
        started.acquire(3);

        run.interrupt();

        run.join();
        started.drainPermits();
        for (int turn = 0; turn < 5; turn++) {
            awaitAnswers();
        }
        assertThat(started.availablePermits())
                .as("requests that start after the end, except the one in flight")
                .isLessThan(2);
    }

    @Test
    void failuresAreCountedAndTheFirstOneIsReported() throws InterruptedException {
        AtomicInteger requests = new AtomicInteger();
        Load load =
                load((connection, done) -> {
                    String text = "no " + requests.getAndIncrement();
                    server.execute(() -> done.failed(new IllegalStateException(text)));
                });

        Measurement measurement = run(load, new Pace.ClosedLoop(1));

        assertThat(measurement.operations()).isZero();
        assertThat(measurement.failures()).isPositive();
        assertThat(measurement.firstFailure())
                .hasValueSatisfying(t -> assertThat(t).contains("no 0"));
    }

    @Test
    void aFullLoopKeepsEachSlotOnItsConnection() throws InterruptedException {
        AtomicIntegerArray open = new AtomicIntegerArray(CONNECTIONS);
        Set<Integer> seen = ConcurrentHashMap.newKeySet();
        Load load =
                load((connection, done) -> {
                    seen.add(open.incrementAndGet(connection));
                    after(
                            1,
                            () -> {
                                open.decrementAndGet(connection);
                                done.succeeded();
                            });
                });

        Measurement measurement = run(load, new Pace.ClosedLoop(2 * CONNECTIONS));

        assertThat(measurement.operations()).isPositive();
        assertThat(seen).as("requests open on one connection").containsExactlyInAnyOrder(1, 2);
    }

    @Test
    void aSingleSlotUsesEveryConnection() throws InterruptedException {
        Set<Integer> visited = ConcurrentHashMap.newKeySet();
        Load load =
                load((connection, done) -> {
                    visited.add(connection);
                    after(1, done::succeeded);
                });

        Measurement measurement = run(load, new Pace.ClosedLoop(1));

        assertThat(measurement.operations()).isPositive();
        assertThat(visited).hasSize(CONNECTIONS);
    }

    @Test
    void slotsInTurnGoOnToTheNextConnection() throws InterruptedException {
        Set<Integer> visited = ConcurrentHashMap.newKeySet();
        AtomicReference<Load.Done> first = new AtomicReference<>();
        Load load =
                load((connection, done) -> {
                    var _ = first.compareAndSet(null, done);
                    if (done.equals(first.get())) {
                        visited.add(connection);
                    }
                    after(1, done::succeeded);
                });

        var _ = run(load, new Pace.ClosedLoop(CONNECTIONS + 1, true));

        assertThat(visited).hasSizeGreaterThan(1);
    }

    private interface Start {
        void on(int connection, Load.Done done);
    }

    private static Load load(Start start) {
        return new Load() {
            @Override
            public int connectionCount() {
                return CONNECTIONS;
            }

            @Override
            public void start(int connection, long sequence, Done done) {
                start.on(connection, done);
            }
        };
    }

    /// Returns when every request that has started by now has ended.
    private void awaitAnswers() throws InterruptedException {
        var answered = new CountDownLatch(1);
        after(1, answered::countDown);
        answered.await();
    }

    private void after(long millis, Runnable answer) {
        ScheduledFuture<?> _ = server.schedule(answer, millis, TimeUnit.MILLISECONDS);
    }

    private static Measurement run(Load load, Pace pace) throws InterruptedException {
        return run(load, pace, found -> found.operations() + found.failures() > 0);
    }

    /// Repeats the run with longer measurements, up to a minute, until the result is sufficient.
    private static Measurement run(Load load, Pace pace, Predicate<Measurement> isSufficient)
            throws InterruptedException {
        Phases phases = SHORT;
        Measurement found = new LoadDriver(load, pace, phases).run();
        while (!isSufficient.test(found) && phases.measure().compareTo(LONGEST) < 0) {
            phases = new Phases(phases.warmUp(), phases.measure().multipliedBy(4));
            found = new LoadDriver(load, pace, phases).run();
        }
        return found;
    }
}
