package io.leme.bench.compare;

import io.leme.testbed.cluster.ResourceMeter;
import io.leme.testbed.load.Connections;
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
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Load of puts while one watcher of all keys does not read. Afterwards it reads again, and must
/// receive every event in order.
///
/// @param watching its first connection is for the watcher
public record StalledWatchWorkload(Connections connections, Connections watching, KeyGenerator keys)
        implements Workload {
    private static final int TIMEOUT_SECONDS = 60;

    @Override
    public RunResult run(Pace pace, Phases phases, ResourceMeter meter)
            throws InterruptedException {
        Load puts = Loads.put(connections, keys);
        Measurement alone = new LoadDriver(puts, pace, phases).run();
        OrderCheck reader = new OrderCheck();
        try (WatchStreams stream =
                WatchStreams.open(watching, 1, WatchStreams.FlowControl.ONE_MESSAGE, reader)) {
            stream.create(WatchLoad.ofPrefix(keys).build());
            stream.awaitCreated();
            Measurement stalled = new LoadDriver(puts, pace, phases).run(meter);
            long first = reader.lastRevision;
            long start = System.nanoTime();
            reader.awaitUpTo(watching.revision(Duration.ofSeconds(TIMEOUT_SECONDS)), stream);
            double seconds = (System.nanoTime() - start) / 1e9;
            Measurement checked = reader.problem().map(stalled::withFailure).orElse(stalled);
            return RunResult.of(checked)
                    .comparedTo(alone)
                    .with(Figure.READ_AFTER, (reader.lastRevision - first) / seconds)
                    .with(Figure.MEMORY_GROWTH, meter.residentGrowthMebibytes());
        }
    }

    @Override
    public void close() {
        watching.close();
    }

    /// Checks that the revisions of the events rise by one, because every put is one event and one
    /// revision.
    private static final class OrderCheck implements WatchStreams.Listener {
        private final CountDownLatch complete = new CountDownLatch(1);
        private volatile long lastRevision;
        private volatile long awaitedRevision = Long.MAX_VALUE;
        private volatile @Nullable String problem;

        void awaitUpTo(long revision, WatchStreams stream) throws InterruptedException {
            awaitedRevision = revision;
            if (lastRevision >= revision) {
                return;
            }
            stream.readOn();
            if (!complete.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                problem =
                        "the watcher had revision %d of %d after %d s"
                                .formatted(lastRevision, revision, TIMEOUT_SECONDS);
            }
        }

        @Override
        public void received(int stream, WatchResponseParser parser) {
            if (parser.created()) {
                lastRevision = parser.headerRevision();
            }
            for (int i = 0; i < parser.events(); i++) {
                long revision = parser.revision(i);
                if (revision != lastRevision + 1) {
                    failed(
                            new IllegalStateException(
                                    "revision %d after %d".formatted(revision, lastRevision)));
                    return;
                }
                lastRevision = revision;
            }
            if (lastRevision >= awaitedRevision) {
                complete.countDown();
            }
        }

        @Override
        public void failed(Throwable cause) {
            problem = "watch: " + cause;
            complete.countDown();
        }

        Optional<String> problem() {
            return Optional.ofNullable(problem);
        }
    }
}
