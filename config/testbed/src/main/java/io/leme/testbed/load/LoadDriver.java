package io.leme.testbed.load;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/// Runs one load at one pace and measures it. For one run.
///
/// An open loop has a thread that starts its requests. In a closed loop the network thread that
/// ends a request starts the next one, which saves a thread switch for each request.
public final class LoadDriver implements AutoCloseable {
    private static final Duration DRAIN = Duration.ofSeconds(10);
    private static final long UNCOUNTED = Long.MAX_VALUE;

    /// Delays the next request after a failure, because a server that is down fails each request at
    /// once.
    private static final Executor AFTER_FAILURE =
            CompletableFuture.delayedExecutor(10, TimeUnit.MILLISECONDS);

    final MeasurementWindow window = new MeasurementWindow();
    final AtomicLong sequence;
    private final Load load;
    private final Pace pace;
    private final Phases phases;
    private final long endSequence;
    private final Semaphore freeSlots = new Semaphore(0);
    private final Thread arrivals =
            Thread.ofPlatform().name("bench-arrivals").unstarted(this::arrive);

    public LoadDriver(Load load, Pace pace, Phases phases) {
        this(load, pace, phases, 0);
    }

    /// @param firstSequence number of the first request
    public LoadDriver(Load load, Pace pace, Phases phases, long firstSequence) {
        this(load, pace, phases, firstSequence, UNCOUNTED);
    }

    LoadDriver(Load load, Pace pace, Phases phases, long firstSequence, long endSequence) {
        this.load = load;
        this.pace = pace;
        this.phases = phases;
        this.sequence = new AtomicLong(firstSequence);
        this.endSequence = endSequence;
    }

    /// Starts a load that runs in the background until [#stop] or [#close].
    public static LoadDriver start(Load load, Pace pace) {
        var driver = new LoadDriver(load, pace, Phases.ENDLESS);
        driver.start();
        return driver;
    }

    /// Begins the phases, and returns at once.
    public void start() {
        window.open(phases);
        switch (pace) {
            case Pace.ClosedLoop(int slots, boolean inTurn) -> {
                // With fewer slots than servers, fixed connections would leave a server idle.
                boolean fixed = !inTurn && slots >= load.servers();
                for (int slot = 0; slot < slots; slot++) {
                    new Slot(fixed ? slot : Slot.ANY_CONNECTION).send(System.nanoTime());
                }
            }
            case Pace.OpenLoop open -> {
                freeSlots.release(open.maxInFlight());
                arrivals.start();
            }
        }
    }

    public Measurement run() throws InterruptedException {
        return run(Meter.NONE);
    }

    /// Returns when every request has ended, or ten seconds after the last one has started.
    public Measurement run(Meter meter) throws InterruptedException {
        try (var _ = this) {
            start();
            sleepUntil(window.opensAt());
            meter.start();
            sleepUntil(window.closesAt());
            meter.stop();
            arrivals.join();
            return stop();
        }
    }

    /// Stops sending, waits for the requests in flight, and returns the measurement.
    public Measurement stop() throws InterruptedException {
        close();
        arrivals.join();
        if (!awaitEnds(DRAIN)) {
            window.failed(new IllegalStateException("requests were still open at the end"));
        }
        return window.result();
    }

    /// Stops sending, and does not wait for the requests in flight.
    @Override
    public void close() {
        window.end();
        arrivals.interrupt();
    }

    /// @return false if requests are still in flight after that time
    boolean awaitEnds(Duration longest) throws InterruptedException {
        if (!freeSlots.tryAcquire(pace.maxInFlight(), longest.toNanos(), TimeUnit.NANOSECONDS)) {
            return false;
        }
        freeSlots.release(pace.maxInFlight());
        return true;
    }

    /// Sends every request that is due before the end, however late.
    private void arrive() {
        LongSupplier times = ((Pace.OpenLoop) pace).dueTimes(System.nanoTime());
        try {
            for (long due = times.getAsLong(); !window.isClosed(due); due = times.getAsLong()) {
                sleepUntil(due);
                freeSlots.acquire();
                new Slot(Slot.ANY_CONNECTION).send(due);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException broken) {
            window.failed(broken);
        }
    }

    private static void sleepUntil(long nanos) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(nanos - System.nanoTime());
    }

    /// One of the requests in flight. In a closed loop the next one takes its place when it ends.
    private final class Slot implements Load.Done {
        private static final int ANY_CONNECTION = -1;

        private final int connection;
        private long dueAt;

        Slot(int connection) {
            this.connection = connection;
        }

        void send(long due) {
            long number = sequence.getAndIncrement();
            if (number >= endSequence || window.isClosed(due)) {
                freeSlots.release();
                return;
            }
            dueAt = due;
            long turn = connection == ANY_CONNECTION ? number : connection;
            load.start((int) (turn % load.connectionCount()), number, this);
        }

        @Override
        public long dueAt() {
            return dueAt;
        }

        @Override
        public void succeeded() {
            window.succeeded(dueAt, System.nanoTime());
            ended();
        }

        @Override
        public void failed(Throwable cause) {
            window.failed(cause);
            if (pace instanceof Pace.ClosedLoop && endSequence == UNCOUNTED) {
                AFTER_FAILURE.execute(this::ended);
            } else {
                ended();
            }
        }

        private void ended() {
            switch (pace) {
                case Pace.ClosedLoop _ -> send(System.nanoTime());
                case Pace.OpenLoop _ -> freeSlots.release();
            }
        }
    }
}
