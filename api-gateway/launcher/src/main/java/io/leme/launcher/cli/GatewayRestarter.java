package io.leme.launcher.cli;

import io.leme.client.LemeClient;
import io.leme.client.error.StoreException;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.watch.WatchBatch;
import io.leme.client.watch.WatchListener;
import io.leme.client.watch.WatchRequest;
import io.leme.client.watch.Watcher;
import io.leme.gateway.server.GatewayServer;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Replaces the gateway of `leme up --follow` whenever the store takes a new snapshot of its
/// source. A revision may then mean other data than before, and caches, informers and custom kinds
/// all rely on revisions.
final class GatewayRestarter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GatewayRestarter.class);
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(2);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    /// A new snapshot ends all watches. One of an unused key never lags, so no compaction ends it.
    /// A stream of its own opens only when the copy is complete.
    private static final WatchRequest UNUSED_KEY =
            WatchRequest.of(KeyRange.single(ByteSequence.utf8("leme-up"))).withOwnStream(true);

    private final LemeClient client;
    private volatile GatewayServer gateway;
    private volatile @Nullable Thread thread;
    private volatile boolean closed;

    /// @param gateway is open, and does not serve yet
    GatewayRestarter(GatewayServer gateway, LemeClient client) {
        this.gateway = gateway;
        this.client = client;
    }

    /// Returns when the first gateway is ready.
    void serve() throws IOException, InterruptedException {
        CountDownLatch ended = serveHistory();
        thread = Thread.ofPlatform().name("gateway-restart").start(() -> run(ended));
    }

    private void run(CountDownLatch first) {
        try {
            CountDownLatch ended = first;
            while (!closed) {
                ended.await();
                LOG.info("The gateway restarts, because the store copies its source again");
                try {
                    gateway = gateway.reopen();
                    ended = serveHistory();
                    LOG.info("The gateway serves the new copy");
                } catch (IOException | RuntimeException failure) {
                    if (!closed) {
                        LOG.warn("The restart failed and will be retried: {}", failure.toString());
                        Thread.sleep(RETRY_PAUSE);
                    }
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /// The result opens when the history that the gateway has read has ended.
    private CountDownLatch serveHistory() throws IOException, InterruptedException {
        var ended = new CountDownLatch(1);
        Watcher watcher = client.watches().watch(UNUSED_KEY, new EndListener(ended));
        try {
            watcher.created().get();
            gateway.serve();
            return ended;
        } catch (ExecutionException refused) {
            throw new IOException("the store can't be watched: " + refused.getCause(), refused);
        } catch (IOException | RuntimeException failure) {
            watcher.close();
            throw failure;
        }
    }

    @Override
    public void close() throws InterruptedException {
        closed = true;
        try {
            Thread running = thread;
            if (running != null) {
                running.interrupt();
                var _ = running.join(CLOSE_TIMEOUT);
            }
        } finally {
            gateway.close();
        }
    }

    private record EndListener(CountDownLatch ended) implements WatchListener {
        @Override
        public void onEvents(WatchBatch batch) {}

        @Override
        public void onCompacted(long compactRevision) {
            ended.countDown();
        }

        @Override
        public void onError(StoreException error) {
            ended.countDown();
        }
    }
}
