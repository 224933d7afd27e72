package io.leme.store.archive.writer;

import io.leme.store.archive.format.BaseName;
import io.leme.store.archive.format.Timeline;
import io.leme.store.consensus.LogPosition;
import io.leme.store.storage.files.TarWriter;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes a copy of the present state as a base.
record BaseWriter(ArchiveAccess archive, Timeline timeline) {
    private static final Logger LOG = LoggerFactory.getLogger(BaseWriter.class);

    /// Of a base that nothing waits for, so that it leaves processors and disks to the clients.
    private static final long PACED_BYTES_PER_SECOND = 32 << 20;

    /// @param position of the last entry in its state
    /// @param takenMillis what the clock showed when it was copied
    record Written(BaseName name, LogPosition position, long takenMillis) {}

    /// @param paced whether the rate is limited
    Written write(boolean paced) throws IOException {
        try (ArchiveSource.StateCopy copy = archive.source().copyState()) {
            if (!archive.source().timeline().equals(Optional.of(timeline))) {
                throw new IOException("the state has left the timeline " + timeline);
            }
            long now = archive.nowMillis();
            long time = Math.max(now, copy.stampMillis());
            var name = new BaseName(timeline, copy.position().index(), copy.revision(), time);
            var tar = new TarWriter(copy.directory());
            long bytes =
                    archive.pieces()
                            .writeBase(
                                    name,
                                    copy.position().term(),
                                    target ->
                                            tar.writeTo(paced ? new PacedOutput(target) : target));
            archive.progress().wrote(bytes);
            LOG.info("archive: wrote {}, {} bytes", name, bytes);
            return new Written(name, copy.position(), now);
        }
    }

    private final class PacedOutput extends FilterOutputStream {
        private static final long STEP_BYTES = 1 << 20;
        private static final long STEP_NANOS =
                TimeUnit.SECONDS.toNanos(STEP_BYTES) / PACED_BYTES_PER_SECOND;

        private long stepBytes;
        private long stepBeganNanos = archive.ticker().nanos();

        PacedOutput(OutputStream target) {
            super(target);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            out.write(bytes, offset, length);
            stepBytes += length;
            if (stepBytes >= STEP_BYTES) {
                LockSupport.parkNanos(stepBeganNanos + STEP_NANOS - archive.ticker().nanos());
                if (Thread.currentThread().isInterrupted()) {
                    throw new InterruptedIOException("the member stops");
                }
                stepBytes = 0;
                stepBeganNanos = archive.ticker().nanos();
            }
        }
    }
}
