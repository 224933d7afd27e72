package io.leme.store.server.repair;

import io.leme.store.base.DamagedDataException;
import io.leme.store.base.Ticker;
import io.leme.store.telemetry.Metrics;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks the files of a running member again and again, so that damage is found while the others
/// still have an intact copy.
public final class Scrubber implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);
    private static final long BYTES_PER_SECOND = 8 << 20;

    /// A pause is at least this many times as long as the pass before it.
    private static final int PAUSE_FACTOR = 9;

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
        void run(long bytesPerSecond) throws IOException, InterruptedException;
    }

    /// @param interval the shortest pause before a pass; zero for no passes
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
            for (long passNanos = 0; !closed; passes.incrementAndGet()) {
                Thread.sleep(
                        Duration.ofNanos(Math.max(interval.toNanos(), PAUSE_FACTOR * passNanos)));
                long began = Ticker.SYSTEM.nanos();
                for (Check check : checks) {
                    run(check);
                }
                passNanos = Ticker.SYSTEM.nanos() - began;
            }
        } catch (DamagedDataException damage) {
            onDamage.accept(damage);
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    private void run(Check check) throws DamagedDataException, InterruptedException {
        try {
            check.run(BYTES_PER_SECOND);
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
