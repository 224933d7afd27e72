package io.leme.store.conformance.disk;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.leme.store.conformance.process.Cluster;
import io.leme.store.conformance.process.Tool;
import io.leme.testing.Programs;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;

/// A mounted file system in a file, which is deleted when it is closed.
public final class DiskImage implements AutoCloseable {
    /// `FS_IOC_SHUTDOWN` of Linux, and its flag.
    private static final long SHUTDOWN = 0x8004587dL;

    private static final int WITHOUT_JOURNAL_FLUSH = 2;
    private static final MethodHandle OPEN = function("open", ADDRESS, JAVA_INT);
    private static final MethodHandle IOCTL = function("ioctl", JAVA_INT, JAVA_LONG, ADDRESS);
    private static final MethodHandle CLOSE = function("close", JAVA_INT);

    private final Format format;
    private final Path directory;
    private final Path image;
    private final Path root;

    /// ext4 commits its journal by itself every five seconds; here it waits for a sync, so that a
    /// power cut loses as much as it may.
    public enum Format {
        EXT4("mkfs.ext4", "loop,commit=300"),
        EXT4_WRITEBACK("mkfs.ext4", "loop,commit=300,data=writeback,noauto_da_alloc"),
        XFS("mkfs.xfs", "loop,nouuid");

        private final String maker;
        private final String options;

        Format(String maker, String options) {
            this.maker = maker;
            this.options = options;
        }
    }

    private DiskImage(Format format, Path directory) {
        this.format = format;
        this.directory = directory;
        this.image = directory.resolve("image");
        this.root = directory.resolve("mounted");
    }

    /// Skips the calling test where images cannot be mounted.
    public static DiskImage create(Format format, int megabytes) throws IOException {
        Programs.require(format.maker, "mount", "umount");
        DiskImage disk = new DiskImage(format, Files.createTempDirectory("leme-disk-"));
        Files.createDirectory(disk.root);
        try (var file = new RandomAccessFile(disk.image.toFile(), "rw")) {
            file.setLength((long) megabytes << 20);
        }
        if (format == Format.XFS) {
            Tool.run(format.maker, "-q", disk.image.toString()).orFail();
        } else {
            // Small file systems would get blocks of 1 KB.
            Tool.run(format.maker, "-q", "-b4096", disk.image.toString()).orFail();
        }
        Tool mount = disk.mount();
        if (mount.exitCode() != 0) {
            Cluster.remove(disk.directory);
        }
        assumeTrue(mount.exitCode() == 0, "disk images cannot be mounted without root and loop");
        return disk;
    }

    public Path root() {
        return root;
    }

    /// From now on nothing reaches the image: what the kernel has in memory only is lost, and all
    /// calls fail.
    public void cutPower() {
        try (Arena arena = Arena.ofConfined()) {
            int directory = (int) OPEN.invokeExact(arena.allocateFrom(root.toString()), 0);
            MemorySegment flags = arena.allocateFrom(JAVA_INT, WITHOUT_JOURNAL_FLUSH);
            int result = (int) IOCTL.invokeExact(directory, SHUTDOWN, flags);
            int _ = (int) CLOSE.invokeExact(directory);
            assertThat(result).as("shutdown of %s", root).isZero();
        } catch (Throwable e) {
            throw new AssertionError(e);
        }
    }

    /// Mounts a copy of the image as the power cut has left it, because the dead file system lives
    /// on while another mount namespace has it. No process may use it any more.
    public void restorePower() {
        String copy = image + ".copy";
        Tool.run("cp", "--sparse=always", image.toString(), copy).orFail();
        Tool.run("umount", root.toString()).orFail();
        Tool.run("mv", copy, image.toString()).orFail();
        mount().orFail();
    }

    @SuppressWarnings("restricted")
    private static MethodHandle function(String name, MemoryLayout... parameters) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name),
                FunctionDescriptor.of(JAVA_INT, parameters));
    }

    private Tool mount() {
        return Tool.run("mount", "-o", format.options, image.toString(), root.toString());
    }

    @Override
    public void close() {
        Tool.run("umount", "--lazy", root.toString()).orFail();
        Cluster.remove(directory);
    }
}
