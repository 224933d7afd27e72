package io.leme.store.storage.space;

import java.nio.file.Path;
import java.util.function.Supplier;

/// A file system of which other files and the reserve in a real directory take a part.
public final class FakeDisk implements Supplier<FreeSpace> {
    public static final long MB = 1 << 20;

    private final Path directory;
    private final long totalBytes;
    private long otherBytes;

    public FakeDisk(Path directory, long totalBytes) {
        this.directory = directory;
        this.totalBytes = totalBytes;
    }

    /// Fills or empties the disk until this much is free.
    public void leave(long freeBytes) {
        otherBytes = totalBytes - reserveBytes() - freeBytes;
    }

    public long reserveBytes() {
        return directory.resolve("reserve").toFile().length();
    }

    @Override
    public FreeSpace get() {
        return new FreeSpace(totalBytes, totalBytes - otherBytes - reserveBytes());
    }
}
