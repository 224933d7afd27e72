package io.leme.testbed.load;

import java.net.ConnectException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/// Open loop that runs until it is stopped, while a test changes the cluster. Requests go to
/// connected servers in turn, as with etcd's own client.
///
/// It has its own thread to start requests. Its methods are for the thread that created it.
public final class BackgroundLoad implements AutoCloseable {
    private static final long DRAIN_SECONDS = 10;

    /// Longer than any run.
    private static final Phases ENDLESS = new Phases(Duration.ZERO, Duration.ofDays(1));

    private final Connections connections;
    private final Load load;
    private final ArrivalSchedule arrivals;
    private final long startedAt = System.nanoTime();
    private final MeasurementWindow window;
    private final SuccessTimes successes = new SuccessTimes();
    private final AtomicLong latestDueAt = new AtomicLong(startedAt);
    private final Thread thread;
    private final AtomicLong turn = new AtomicLong();
    private volatile boolean stopped;

    private BackgroundLoad(Connections connections, Load load, Pace.OpenLoop pace) {
        this.connections = connections;
        this.load = load;
        this.arrivals = new ArrivalSchedule(pace);
        this.window = new MeasurementWindow(startedAt, ENDLESS, load.connectionCount());
        this.thread = Thread.ofPlatform().name("bench-started").unstarted(this::run);
    }

    /// @param load must send over `connections`
    public static BackgroundLoad start(Connections connections, Load load, Pace.OpenLoop pace) {
        BackgroundLoad started = new BackgroundLoad(connections, load, pace);
        started.thread.start();
        return started;
    }

    private void run() {
        AtomicLong sequence = new AtomicLong();
        try {
            arrivals.run(dueAt -> stopped, dueAt -> startAt(dueAt, sequence.getAndIncrement(), 1));
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /// Skipped connections lose their turn, so that the others share the requests evenly.
    private int nextConnection() {
        int count = load.connectionCount();
        int first = (int) (turn.get() % count);
        int connection = connections.firstEstablished(first);
        turn.addAndGet(1 + Math.floorMod(connection - first, count));
        return connection;
    }

    /// @param resends how often the request may go to another server if it could not be sent,
    ///   because its connection ended right after it was chosen
    private void startAt(long dueAt, long number, int resends) {
        int connection = nextConnection();
        load.start(
                connection,
                number,
                Load.Done.of(
                        () -> {
                            long now = System.nanoTime();
                            window.succeeded(connection, dueAt, now);
                            successes.add(now);
                            latestDueAt.accumulateAndGet(dueAt, Math::max);
                            arrivals.ended();
                        },
                        cause -> {
                            if (resends > 0 && cause.getCause() instanceof ConnectException) {
                                startAt(dueAt, number, resends - 1);
                                return;
                            }
                            window.failed(cause);
                            arrivals.ended();
                        }));
    }

    public SuccessTimes successes() {
        return successes;
    }

    /// Waits until a request has succeeded that was due after `instant`.
    ///
    /// @throws IllegalStateException if there is none within `timeout`
    public void awaitSuccessAfter(long instant, Duration timeout) throws InterruptedException {
        if (!Polling.until(timeout, Polling.FAST, () -> latestDueAt.get() - instant > 0)) {
            String cause = window.result().firstFailure().orElse("none failed");
            throw new IllegalStateException(
                    "no request succeeded for " + timeout.toSeconds() + " s; " + cause);
        }
    }

    /// Connects at once to restarted servers, because gRPC's backoff grows.
    public void reconnect() {
        connections.reconnect();
    }

    /// Stops sending, waits for the requests in flight, and returns the measurement of all
    /// requests.
    public Measurement stop() throws InterruptedException {
        stopped = true;
        double seconds = (System.nanoTime() - startedAt) / 1e9;
        if (!thread.join(Duration.ofSeconds(DRAIN_SECONDS)) || !arrivals.awaitEnds(DRAIN_SECONDS)) {
            window.failed(new IllegalStateException("requests were still open at the end"));
        }
        Measurement all = window.result();
        return new Measurement(
                all.operations(), seconds, all.latencyNanos(), all.failures(), all.firstFailure());
    }

    /// Stops sending, and does not wait for the requests in flight.
    @Override
    public void close() {
        stopped = true;
        thread.interrupt();
    }
}
