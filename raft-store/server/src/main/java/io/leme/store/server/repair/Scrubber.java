package io.leme.store.server.repair;

import io.leme.store.base.DamagedDataException;
import io.leme.store.telemetry.Metrics;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks the files of a running member again and again, so that damage is found while the others
/// still have an intact copy.
public final class Scrubber implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);

    private final List<Check> checks;
    private final Duration interval;
    private final Consumer<DamagedDataException> onDamage;
    private final Thread thread =
            Thread.ofPlatform().daemon().name("scrubber").unstarted(this::run);
    private final AtomicLong passes = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private volatile boolean closed;

    /// Reads some files once, and throws if they are damaged.
    public interface Check {
        void run(LongFunction<Duration> pauseAfter) throws IOException, InterruptedException;
    }

    /// Limits the read rate of one check by returning the pause after each read. The first 8 MiB
    /// take a second, so that a small store is checked quickly. The rest is read at 1 MiB/s, so
    /// that the check takes little processor time from requests.
    static final class Pace implements LongFunction<Duration> {
        private static final long FIRST_SECOND_BYTES = 8 << 20;
        private static final long BYTES_PER_SECOND = 1 << 20;

        private long quickBytesLeft = FIRST_SECOND_BYTES;

        @Override
        public Duration apply(long bytes) {
            long quick = Math.min(bytes, quickBytesLeft);
            quickBytesLeft -= quick;
            double seconds =
                    (double) quick / FIRST_SECOND_BYTES
                            + (double) (bytes - quick) / BYTES_PER_SECOND;
            return Duration.ofNanos((long) (seconds * TimeUnit.SECONDS.toNanos(1)));
        }
    }

    /// @param interval the pause before a pass; zero for no passes
    /// @param onDamage gets the first finding, which ends the checks
    public Scrubber(
            List<Check> checks, Duration interval, Consumer<DamagedDataException> onDamage) {
        this.checks = checks;
        this.interval = interval;
        this.onDamage = onDamage;
    }

    public void start(Metrics metrics) {
        metrics.counter("leme_store_scrubs_total", "Passes over all files.", passes::get);
        metrics.counter(
                "leme_store_scrub_failures_total",
                "Checks of files that ended with an I/O error.",
                failures::get);
        if (interval.isPositive()) {
            thread.start();
        }
    }

    private void run() {
        try {
            while (!closed) {
                Thread.sleep(interval);
                for (Check check : checks) {
                    run(check);
                }
                passes.incrementAndGet();
            }
        } catch (DamagedDataException damage) {
            onDamage.accept(damage);
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    private void run(Check check) throws DamagedDataException, InterruptedException {
        try {
            check.run(new Pace());
        } catch (IOException | RuntimeException failure) {
            if (closed) {
                return;
            }
            Optional<DamagedDataException> damage = DamagedDataException.in(failure);
            if (damage.isPresent()) {
                throw damage.get();
            }
            failures.incrementAndGet();
            LOG.error("cannot check the files for damage: {}", failure.toString());
        }
    }

    /// Does not wait, because a read may hang.
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }
}
