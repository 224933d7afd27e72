package io.leme.store.ratis.health;

import io.leme.store.base.Ticker;
import io.leme.store.ratis.config.RatisSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Collects the times of syncs. While the log has none it can time the sync of a file beside it,
/// because an idle member would otherwise never learn that its disk is slow, or quick again.
///
/// Threads: any records, one does the rest.
public final class SyncTimes {
    private static final Logger LOG = LoggerFactory.getLogger(SyncTimes.class);

    private final Optional<Path> probeFile;
    private final Ticker ticker;
    private volatile boolean probing;
    private long sumNanos;
    private int count;
    private boolean logSynced;
    private boolean idle;

    public SyncTimes(RatisSettings settings, Ticker ticker) {
        this.probeFile =
                settings.fsync()
                        ? Optional.of(settings.directory().resolve("probe"))
                        : Optional.empty();
        this.ticker = ticker;
    }

    /// Called after each sync of the log.
    public synchronized void record(long nanos) {
        logSynced = true;
        add(nanos);
    }

    private synchronized void add(long nanos) {
        sumNanos += nanos;
        count++;
    }

    /// The mean since the last call.
    synchronized OptionalLong takeMeanNanos() {
        OptionalLong mean = count == 0 ? OptionalLong.empty() : OptionalLong.of(sumNanos / count);
        idle = !logSynced;
        logSynced = false;
        sumNanos = 0;
        count = 0;
        return mean;
    }

    boolean isProbing() {
        return probing;
    }

    /// Begins a probe, unless one is running or the last mean had a sync of the log.
    synchronized void probeIfIdle() {
        if (idle && !probing) {
            probing = true;
            Thread.ofPlatform().daemon().name("disk-probe").start(this::probe);
        }
    }

    private void probe() {
        try {
            add(probeFile.isPresent() ? timeSync(probeFile.get()) : 0);
        } catch (IOException failure) {
            LOG.debug("cannot time a sync", failure);
        } finally {
            probing = false;
        }
    }

    private long timeSync(Path path) throws IOException {
        try (FileChannel file =
                FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            long beganNanos = ticker.nanos();
            file.write(ByteBuffer.allocate(Long.BYTES).putLong(0, beganNanos), 0);
            file.force(false);
            return ticker.nanos() - beganNanos;
        }
    }
}
