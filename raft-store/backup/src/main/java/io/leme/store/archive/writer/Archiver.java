package io.leme.store.archive.writer;

import io.leme.store.archive.bucket.Bucket;
import io.leme.store.archive.format.PieceCipher;
import io.leme.store.base.Ticker;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The threads that archive a member. They begin with [#start].
public final class Archiver implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Archiver.class);

    /// The archive is behind by at most this and the time of two puts.
    private static final Duration ROUND = Duration.ofSeconds(1);

    private static final Duration INTERRUPTED = Duration.ofMillis(250);

    private final Ticker ticker;
    private final ArchiveProgress progress;
    private final ArchiveRounds rounds;
    private final Duration lastRound;
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final Thread thread = Thread.ofPlatform().name("archive").daemon().unstarted(this::run);
    private final ExecutorService background =
            Executors.newSingleThreadExecutor(
                    Thread.ofPlatform().name("archive-bases").daemon().factory());

    public Archiver(
            ArchiveSource source,
            Bucket bucket,
            PieceCipher cipher,
            ArchivePolicy policy,
            InstantSource clock,
            RandomGenerator random,
            Ticker ticker) {
        this.ticker = ticker;

        this.lastRound = policy.lastRound();
        this.progress = new ArchiveProgress(source, clock, ticker);
        this.rounds =
                new ArchiveRounds(
                        new ArchiveAccess(
                                source, bucket, cipher, policy, progress, background, ticker),
                        random);
    }

    public ArchiveProgress progress() {
        return progress;
    }

    public void start() {
        thread.start();
    }

    private void run() {
        try {
            long beganNanos;
            do {
                beganNanos = ticker.nanos();
                rounds.run(false);
            } while (!stopping.await(
                    beganNanos + ROUND.toNanos() - ticker.nanos(), TimeUnit.NANOSECONDS));
            rounds.run(true);
        } catch (InterruptedException stopped) {
            LOG.debug("archive: stopped without a last round");
        }
    }

    /// Archives what is left, if the bucket takes it in time. Otherwise the next leader does.
    @Override
    public void close() {
        stopping.countDown();
        try {
            if (thread.isAlive() && !thread.join(lastRound)) {
                LOG.warn("archive: stopping before the last round has ended");
                thread.interrupt();
                thread.join(INTERRUPTED);
            }
            background.shutdownNow();
            var _ = background.awaitTermination(INTERRUPTED.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException interrupted) {
            thread.interrupt();
            background.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }
}
