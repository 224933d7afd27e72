package io.leme.store.storage.space;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/// The size of a file system, and the part of it that this process can still write.
public record FreeSpace(long totalBytes, long freeBytes) {
    /// Of a file system that reports no size.
    private static final FreeSpace UNKNOWN = new FreeSpace(1L << 60, 1L << 60);

    private static final boolean ROOT =
            isRootOfHost(System.getProperty("user.name"), Path.of("/proc/self/uid_map"));

    /// ext4 counts 2 % of its blocks, and at most this much, as free but never allocates them.
    private static final long EXT4_KEPT_BYTES = 16 << 20;

    /// Measures the file system of `directory`.
    public static FreeSpace of(Path directory) {
        File file = directory.toFile();
        long total = file.getTotalSpace();
        if (total == 0) {
            return UNKNOWN;
        }
        long usable = file.getUsableSpace();
        // Root may also write the blocks that are reserved for it.
        long ofRoot = ROOT ? file.getFreeSpace() - Math.min(total / 50, EXT4_KEPT_BYTES) : 0;
        return new FreeSpace(total, Math.max(usable, ofRoot));
    }

    /// Root in a user namespace is an ordinary user to the file system. Only a namespace that maps
    /// all ids to themselves is known to have the host's root, because a map does not show the
    /// namespaces further up.
    static boolean isRootOfHost(String user, Path uidMap) {
        if (!"root".equals(user)) {
            return false;
        }
        try {
            return Files.readString(uidMap).matches("\\s*0\\s+0\\s+4294967295\\s*");
        } catch (NoSuchFileException noNamespaces) {
            return true;
        } catch (IOException unreadable) {
            return false;
        }
    }

    public DiskMargins margins() {
        return new DiskMargins(totalBytes);
    }
}
