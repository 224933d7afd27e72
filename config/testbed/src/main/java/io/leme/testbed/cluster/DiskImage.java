package io.leme.testbed.cluster;

import io.leme.common.process.CLibrary;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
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
    private static final long MEMBER_BYTES = 512L << 20;
    private static final long SMALLEST_STEP_BYTES = 4096;

    private final Path image;
    private final Path root;
    private final FileSystemType type;
    private final long bytes;

    /// ext4 commits its journal by itself every five seconds; here it waits for a sync, so that a
    /// power cut loses as much as it may. Small file systems would get blocks of 1 KB.
    private enum FileSystemType {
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
    }

    private DiskImage(Path root, FileSystemType type, long bytes) throws IOException {
        this.image = Path.of(root + ".image");
        this.root = root;
        this.type = type;
        this.bytes = bytes;
        try (var file = new RandomAccessFile(image.toFile(), "rw")) {
            file.setLength(bytes);
        }
        var command = new ArrayList<>(List.of(type.maker));
        command.addAll(List.of(type.makerOptions.split(" ")));
        command.add(image.toString());
        SystemCommand.run(command.toArray(String[]::new));
        mount();
    }

    /// Mounts a new image with ext4 on an empty directory.
    public static DiskImage mount(Path root, long bytes) throws IOException {
        return new DiskImage(Files.createDirectories(root), FileSystemType.EXT4, bytes);
    }

    /// Members take the types in turn, with ext4 for one whose program is missing.
    static DiskImage mountForMember(Path root, int number) throws IOException {
        FileSystemType type = FileSystemType.values()[number % FileSystemType.values().length];
        return new DiskImage(
                root, SystemCommand.exists(type.maker) ? type : FileSystemType.EXT4, MEMBER_BYTES);
    }

    /// Tries to mount one below the directory.
    public static boolean isAvailable(Path parent) {
        try (var data = DataDirectory.create(parent);
                var _ = mount(data.path().resolve("disk"), MEMBER_BYTES)) {
            return true;
        } catch (IOException withoutRootOrProgram) {
            return false;
        }
    }

    public Path root() {
        return root;
    }

    public long freeBytes() throws IOException {
        return Files.getFileStore(root).getUsableSpace();
    }

    /// Takes all free space but some bytes, as another program would.
    public void fill(long leftBytes) throws IOException {
        // XFS refuses all of a request that does not fit, and frees deleted files late.
        long filled = 0;
        for (long step = bytes / 2; step >= SMALLEST_STEP_BYTES; step /= 2) {
            while (freeBytes() - step >= leftBytes && growFiller(filled, step)) {
                filled += step;
            }
        }
        if (freeBytes() > bytes / 4) {
            throw new IOException("fallocate has not filled " + root);
        }
    }

    private boolean growFiller(long offset, long length) {
        try {
            SystemCommand.run(
                    "fallocate", "--offset=" + offset, "--length=" + length, filler().toString());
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
    public void close() {
        try {
            SystemCommand.run("umount", "--lazy", root.toString());
            Files.delete(image);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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

        private static MethodHandle function(String name, MemoryLayout... parameters) {
            return CLibrary.link(name, FunctionDescriptor.of(ValueLayout.JAVA_INT, parameters));
        }
    }
}
