package io.leme.testbed.load;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// Runs one load at one pace and measures it. For one run.
///
/// The caller's thread keeps time, and starts the requests of an open loop. In a closed loop the
/// network thread that ends a request starts the next one on the same connection, which saves a
/// thread switch for each request. [#run] returns when every request has ended, or after ten
/// seconds.
public final class LoadDriver {
    private static final long DRAIN_SECONDS = 10;

    /// Delays the next request after a failure, because a server that is down fails each request at
    /// once.
    private static final Executor AFTER_FAILURE =
            CompletableFuture.delayedExecutor(10, TimeUnit.MILLISECONDS);

    private final Load load;
    private final Pace pace;
    private final Phases phases;
    private final AtomicLong sequence;

    public LoadDriver(Load load, Pace pace, Phases phases) {
        this(load, pace, phases, 0);
    }

    /// @param firstSequence number of the first request
    public LoadDriver(Load load, Pace pace, Phases phases, long firstSequence) {
        this.load = load;
        this.pace = pace;
        this.phases = phases;
        this.sequence = new AtomicLong(firstSequence);
    }

    public Measurement run() throws InterruptedException {
        return run(Meter.NONE);
    }

    public Measurement run(Meter meter) throws InterruptedException {
        MeasurementWindow window =
                new MeasurementWindow(System.nanoTime(), phases, load.connectionCount());
        Thread timekeeper =
                Thread.ofPlatform().name("bench-time").start(() -> keepTime(window, meter));
        try {
            switch (pace) {
                case Pace.ClosedLoop closed -> runClosed(closed, window);
                case Pace.OpenLoop open -> runOpen(open, window);
            }
            timekeeper.join();
        } catch (InterruptedException stopped) {
            window.end();
            timekeeper.interrupt();
            throw stopped;
        }
        return window.result();
    }

    private static void keepTime(MeasurementWindow window, Meter meter) {
        try {
            ArrivalSchedule.sleepUntil(window.opensAt());
            meter.start();
            ArrivalSchedule.sleepUntil(window.closesAt());
            meter.stop();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void runClosed(Pace.ClosedLoop closed, MeasurementWindow window)
            throws InterruptedException {
        int inFlight = closed.inFlight();
        Semaphore ended = new Semaphore(0);
        boolean fixedConnections = !closed.inTurn() && inFlight >= load.servers();
        for (int number = 0; number < inFlight; number++) {
            new Slot(
                            window,
                            ended,
                            fixedConnections
                                    ? number % load.connectionCount()
                                    : Slot.ANY_CONNECTION)
                    .startNext();
        }
        ArrivalSchedule.sleepUntil(window.closesAt());
        boolean drained = ended.tryAcquire(inFlight, DRAIN_SECONDS, TimeUnit.SECONDS);
        if (!drained) {
            window.failed(new IllegalStateException("requests were still open at the end"));
        }
    }

    private void runOpen(Pace.OpenLoop open, MeasurementWindow window) throws InterruptedException {
        ArrivalSchedule arrivals = new ArrivalSchedule(open);
        arrivals.run(window::isClosed, dueAt -> startAt(dueAt, window, arrivals));
        if (!arrivals.awaitEnds(DRAIN_SECONDS)) {
            window.failed(new IllegalStateException("requests were still open at the end"));
        }
    }

    private void startAt(long dueAt, MeasurementWindow window, ArrivalSchedule arrivals) {
        long number = sequence.getAndIncrement();
        int connection = (int) (number % load.connectionCount());
        load.start(
                connection,
                number,
                new Load.Done() {
                    @Override
                    public long dueAt() {
                        return dueAt;
                    }

                    @Override
                    public void succeeded() {
                        window.succeeded(connection, dueAt, System.nanoTime());
                        arrivals.ended();
                    }

                    @Override
                    public void failed(Throwable cause) {
                        window.failed(cause);
                        arrivals.ended();
                    }
                });
    }

    /// One of the requests in flight in a closed loop: when it ends, the next one takes its place
    /// on the same connection. With fewer slots than servers, each slot uses all connections in
    /// turn, so that every server gets the same load.
    private final class Slot implements Load.Done {
        private static final int ANY_CONNECTION = -1;

        private final MeasurementWindow window;
        private final Semaphore ended;
        private final int fixedConnection;
        private int connection;
        private long startedAt;

        Slot(MeasurementWindow window, Semaphore ended, int fixedConnection) {
            this.window = window;
            this.ended = ended;
            this.fixedConnection = fixedConnection;
        }

        void startNext() {
            startedAt = System.nanoTime();
            if (window.isClosed(startedAt)) {
                ended.release();
                return;
            }
            long number = sequence.getAndIncrement();
            connection =
                    fixedConnection == ANY_CONNECTION
                            ? (int) (number % load.connectionCount())
                            : fixedConnection;
            load.start(connection, number, this);
        }

        @Override
        public void succeeded() {
            window.succeeded(connection, startedAt, System.nanoTime());
            startNext();
        }

        @Override
        public void failed(Throwable cause) {
            window.failed(cause);
            AFTER_FAILURE.execute(this::startNext);
        }
    }
}
