package io.leme.store.ratis.log;

import io.leme.store.base.DamagedDataException.Part;
import io.leme.store.base.Sectors;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/// Checks the files of a log that is in use against their checksums. It reads only entries that
/// were applied, because their bytes never move.
///
/// Test: `SelfRepairTest`.
///
/// Threads: one.
public final class LogVerification {
    private static final int STEP_BYTES = 256 << 10;

    private final Path directory;
    private final LongSupplier first;
    private final LongSupplier applied;
    private final LogTail tail;

    /// @param first the first entry that the files must have. It rises before a file is deleted.
    public LogVerification(Path directory, LongSupplier first, LongSupplier applied) {
        this.directory = directory;
        this.first = first;
        this.applied = applied;
        this.tail = new LogTail(directory);
    }

    /// Reads the log once, in steps.
    ///
    /// @param pauseAfter returns how long to sleep after reading a number of bytes
    /// @throws UnusableLogException for damage
    public void run(LongFunction<Duration> pauseAfter) throws IOException, InterruptedException {
        MetadataFile.TERM_AND_VOTE.requireIn(directory);
        for (MetadataFile file : MetadataFile.values()) {
            var _ = file.read(directory);
        }

        long last = applied.getAsLong();
        for (long next = first.getAsLong(); next <= last; ) {
            int entries = countIntact(next, last);
            long kept = first.getAsLong();
            if (entries == 0 && next >= kept) {
                throw new UnusableLogException(
                        Part.LOG,
                        "entry %d in %s is damaged or missing".formatted(next, directory));
            }
            next = Math.max(next + entries, kept);
            Thread.sleep(pauseAfter.apply(STEP_BYTES));
        }
    }

    private int countIntact(long next, long last) throws IOException {
        try {
            return tail.countIntact(next, last, STEP_BYTES);
        } catch (IOException failure) {
            for (Segment segment : Segment.in(directory)) {
                if (segment.last().orElse(next) >= next
                        && Sectors.hasUnreadable(segment.file(), 0, Long.MAX_VALUE)) {
                    throw new UnusableLogException(
                            Part.LOG,
                            segment.file() + " has an unreadable sector: " + failure.getMessage());
                }
            }
            throw failure;
        }
    }
}
