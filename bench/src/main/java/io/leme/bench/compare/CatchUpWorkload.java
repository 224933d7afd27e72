package io.leme.bench.compare;

import io.grpc.StatusRuntimeException;
import io.leme.testbed.cluster.ResourceMeter;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.FixedCountRun;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.LoadDriver;
import io.leme.testbed.load.Loads;
import io.leme.testbed.load.Measurement;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import io.leme.testbed.load.WatchLoad;
import io.leme.testbed.load.WatchResponseParser;
import io.leme.testbed.load.WatchStreams;
import io.leme.testbed.report.Figure;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// Load of puts, and a watcher that starts a number of revisions back. When the watcher has caught
/// up, another one starts equally far back, so that one is catching up during the whole
/// measurement, however fast the server is.
///
/// The put rate is measured without and with the watcher. Latencies are those of the puts.
public final class CatchUpWorkload implements Workload {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final int FILL_IN_FLIGHT = 512;

    private final Connections connections;
    private final Connections watching;
    private final KeyGenerator keys;
    private final long revisionsBack;
    private final LongAdder events = new LongAdder();
    private volatile boolean measuring;

    /// @param watching its first connection is for the watcher
    public CatchUpWorkload(
            Connections connections, Connections watching, KeyGenerator keys, long revisionsBack) {
        this.connections = connections;
        this.watching = watching;
        this.keys = keys;
        this.revisionsBack = revisionsBack;
    }

    /// Creates the history, with one revision for each put.
    @Override
    public void prepare() throws InterruptedException {
        FixedCountRun.of(Loads.put(connections, keys), revisionsBack, FILL_IN_FLIGHT)
                .require("writing the history");
    }

    @Override
    public void close() {
        watching.close();
    }

    @Override
    public RunResult run(Pace pace, Phases phases, ResourceMeter meter)
            throws InterruptedException {
        Load puts = Loads.put(connections, keys);
        Measurement putsAlone = new LoadDriver(puts, pace, phases).run();
        events.reset();
        measuring = true;
        Watching watchers = new Watching();
        Thread thread = Thread.ofPlatform().name("bench-catch-up").start(watchers);
        Phases measureOnly = new Phases(phases.warmUp().dividedBy(2), phases.measure());
        Measurement with =
                new LoadDriver(puts, pace, measureOnly)
                        .run(meter.with(events::reset, () -> measuring = false));
        watchers.stop();
        thread.join();
        return RunResult.of(watchers.addFailure(with))
                .countedAs(events.sum())
                .with(Figure.PUT_RATE, with.perSecond())
                .comparedTo(putsAlone);
    }

    /// Starts one watcher after the other until the measurement ends.
    private final class Watching implements Runnable, WatchStreams.Listener {
        private final AtomicLong eventsLeft = new AtomicLong();
        private volatile CountDownLatch caughtUp = new CountDownLatch(1);
        private volatile @Nullable Throwable failure;

        @Override
        public void run() {
            try {
                while (measuring && failure == null) {
                    watchOnce();
                }
            } catch (StatusRuntimeException broken) {
                failed(broken);
            } catch (InterruptedException end) {
                Thread.currentThread().interrupt();
            }
        }

        private void watchOnce() throws InterruptedException {
            long head = watching.revision(TIMEOUT);
            eventsLeft.set(revisionsBack);
            caughtUp = new CountDownLatch(1);
            if (!measuring) {
                return;
            }
            try (WatchStreams stream =
                    WatchStreams.open(watching, 1, WatchStreams.FlowControl.ALL, this)) {
                stream.create(
                        WatchLoad.ofPrefix(keys)
                                .setStartRevision(head - revisionsBack + 1)
                                .build());
                caughtUp.await(TIMEOUT.toMinutes(), TimeUnit.MINUTES);
            }
        }

        /// Ends the wait for the current watcher. Called after the measurement, so no other one
        /// starts.
        void stop() {
            caughtUp.countDown();
        }

        @Override
        public void received(int stream, WatchResponseParser parser) {
            if (measuring) {
                events.add(parser.events());
            }
            if (eventsLeft.addAndGet(-parser.events()) <= 0) {
                caughtUp.countDown();
            }
        }

        @Override
        public void failed(Throwable cause) {
            failure = cause;
            caughtUp.countDown();
        }

        Measurement addFailure(Measurement measured) {
            return failure == null ? measured : measured.withFailure("watch: " + failure);
        }
    }
}
