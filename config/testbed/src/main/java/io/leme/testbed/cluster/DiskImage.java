package io.leme.testbed.cluster;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A file system in a file, which can be filled and can lose its power. It needs root.
public final class DiskImage implements AutoCloseable {
    private static final long BYTES = 512L << 20;
    private static final long SMALLEST_STEP_BYTES = 4096;

    private final Path image;
    private final Path root;
    private final FileSystemType type;

    /// ext4 commits its journal by itself every five seconds; here it waits for a sync, so that a
    /// power cut loses as much as it may. Small file systems would get blocks of 1 KB.
    enum FileSystemType {
        EXT4("mkfs.ext4", "-qm0 -b4096", "loop,commit=300"),
        EXT4_WRITEBACK(
                "mkfs.ext4", "-qm0 -b4096", "loop,commit=300,data=writeback,noauto_da_alloc"),
        XFS("mkfs.xfs", "-q", "loop,nouuid");

        private final String maker;
        private final String makerOptions;
        private final String mountOptions;

        FileSystemType(String maker, String makerOptions, String mountOptions) {
            this.maker = maker;
            this.makerOptions = makerOptions;
            this.mountOptions = mountOptions;
        }

        /// Numbers take the types in turn, with ext4 for one whose program is missing.
        static FileSystemType of(int number) {
            FileSystemType type = values()[number % values().length];
            return SystemCommand.exists(type.maker) ? type : EXT4;
        }
    }

    private DiskImage(Path root, FileSystemType type) {
        this.image = Path.of(root + ".image");
        this.root = root;
        this.type = type;
    }

    /// Mounts a new image on an empty directory.
    static DiskImage mount(Path root, FileSystemType type) throws IOException {
        var disk = new DiskImage(root, type);
        try (var file = new RandomAccessFile(disk.image.toFile(), "rw")) {
            file.setLength(BYTES);
        }
        var command = new ArrayList<>(List.of(type.maker));
        command.addAll(List.of(type.makerOptions.split(" ")));
        command.add(disk.image.toString());
        SystemCommand.run(command.toArray(String[]::new));
        disk.mount();
        return disk;
    }

    /// Tries to mount one below the directory.
    public static boolean isAvailable(Path parent) throws IOException {
        try (var data = DataDirectory.create(parent)) {
            mount(Files.createDirectory(data.path().resolve("disk")), FileSystemType.EXT4).close();
            return true;
        } catch (IOException withoutRootOrProgram) {
            return false;
        }
    }

    /// Takes all free space but some bytes, as another program would.
    public void fill(long leftBytes) throws IOException {
        // XFS refuses all of a request that does not fit, and frees deleted files late.
        long filled = 0;
        for (long step = BYTES / 2; step >= SMALLEST_STEP_BYTES; step /= 2) {
            while (Files.getFileStore(root).getUsableSpace() - step >= leftBytes
                    && growFiller(filled, step)) {
                filled += step;
            }
        }
        if (Files.getFileStore(root).getUsableSpace() > BYTES / 4) {
            throw new IOException("fallocate has not filled " + root);
        }
    }

    private boolean growFiller(long offset, long bytes) {
        try {
            SystemCommand.run(
                    "fallocate", "--offset=" + offset, "--length=" + bytes, filler().toString());
            return true;
        } catch (IOException full) {
            return false;
        }
    }

    public void free() throws IOException {
        Files.deleteIfExists(filler());
    }

    /// From now on nothing reaches the image: what the kernel has in memory only is lost, and all
    /// calls fail.
    public void cutPower() throws IOException {
        FileSystemShutdown.withoutFlush(root);
    }

    /// Mounts a copy of the image as the power cut has left it, because the dead file system lives
    /// on while another mount namespace has it. No process may use it any more.
    public void restorePower() throws IOException {
        Path copy = Path.of(image + ".copy");
        SystemCommand.run("cp", "--sparse=always", image.toString(), copy.toString());
        close();
        Files.move(copy, image);
        mount();
    }

    private Path filler() {
        return root.resolve("filler");
    }

    private void mount() throws IOException {
        SystemCommand.run("mount", "-o", type.mountOptions, image.toString(), root.toString());
    }

    @Override
    public void close() throws IOException {
        SystemCommand.run("umount", "--lazy", root.toString());
        Files.delete(image);
    }

    /// Linux' `FS_IOC_SHUTDOWN`, which ends all writes of a file system at once.
    static final class FileSystemShutdown {
        private static final long SHUTDOWN = 0x8004587dL;
        private static final int WITHOUT_JOURNAL_FLUSH = 2;

        private static final MethodHandle OPEN =
                function("open", ValueLayout.ADDRESS, ValueLayout.JAVA_INT);
        private static final MethodHandle IOCTL =
                function("ioctl", ValueLayout.JAVA_INT, ValueLayout.JAVA_LONG, ValueLayout.ADDRESS);
        private static final MethodHandle CLOSE = function("close", ValueLayout.JAVA_INT);

        private FileSystemShutdown() {}

        static void withoutFlush(Path mountPoint) throws IOException {
            int result;
            try (Arena arena = Arena.ofConfined()) {
                int directory =
                        (int) OPEN.invokeExact(arena.allocateFrom(mountPoint.toString()), 0);
                MemorySegment flags =
                        arena.allocateFrom(ValueLayout.JAVA_INT, WITHOUT_JOURNAL_FLUSH);
                result = (int) IOCTL.invokeExact(directory, SHUTDOWN, flags);
                int _ = (int) CLOSE.invokeExact(directory);
            } catch (Throwable e) {
                throw new IOException(e);
            }
            if (result != 0) {
                throw new IOException("the file system of " + mountPoint + " cannot be shut down");
            }
        }

        @SuppressWarnings("restricted")
        private static MethodHandle function(String name, MemoryLayout... parameters) {
            Linker linker = Linker.nativeLinker();
            return linker.downcallHandle(
                    linker.defaultLookup().findOrThrow(name),
                    FunctionDescriptor.of(ValueLayout.JAVA_INT, parameters));
        }
    }
}
