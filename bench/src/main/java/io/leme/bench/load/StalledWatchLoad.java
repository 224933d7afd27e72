package io.leme.bench.load;

import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Load of puts while one watcher of all keys does not read. Afterwards it reads again, and must
/// receive every event in order.
public final class StalledWatchLoad {
    private static final int TIMEOUT_SECONDS = 60;

    private final Connections connections;
    private final Connections watching;
    private final KeyGenerator keys;

    /// @param puts measured while the watcher did not read
    /// @param putsAlone measured before, without a watcher
    /// @param events read by the watcher afterwards
    /// @param readSeconds time to read them
    public record Result(
            Measurement puts, Measurement putsAlone, long events, double readSeconds) {}

    /// @param watching its first connection is for the watcher
    public StalledWatchLoad(Connections connections, Connections watching, KeyGenerator keys) {
        this.connections = connections;
        this.watching = watching;
        this.keys = keys;
    }

    public Result run(Pace pace, Phases phases, Runnable onMeasureStart, Runnable onMeasureEnd)
            throws InterruptedException {
        Load puts = Loads.put(connections, keys);
        Measurement alone = new LoadDriver(puts, pace, phases).run();
        OrderCheck reader = new OrderCheck();
        try (WatchStreams stream =
                WatchStreams.open(watching, 1, WatchStreams.FlowControl.ONE_MESSAGE, reader)) {
            stream.create(WatchLoad.ofPrefix(keys).build());
            stream.awaitCreated();
            Measurement stalled =
                    new LoadDriver(puts, pace, phases).run(onMeasureStart, onMeasureEnd);
            long first = reader.lastRevision;
            long start = System.nanoTime();
            reader.awaitUpTo(StoreRevision.latest(watching, keys), stream);
            double seconds = (System.nanoTime() - start) / 1e9;
            Measurement checked = reader.problem().map(stalled::withFailure).orElse(stalled);
            return new Result(checked, alone, reader.lastRevision - first, seconds);
        }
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
