package io.leme.store.conformance.disk;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.leme.store.conformance.process.Cluster;
import io.leme.store.conformance.process.Tool;
import io.leme.testing.Programs;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;

/// A mounted file system in a file, which is deleted when it is closed.
public final class DiskImage implements AutoCloseable {
    private final Format format;
    private final Path directory;
    private final Path image;
    private final Path root;

    /// ext4 commits its journal by itself every five seconds; here it waits for a sync, so that a
    /// power cut loses as much as it may.
    public enum Format {
        EXT4("mkfs.ext4", "loop,commit=300"),
        EXT4_WRITEBACK("mkfs.ext4", "loop,commit=300,data=writeback,noauto_da_alloc"),
        XFS("mkfs.xfs", "loop");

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
        Programs.require(format.maker, "mount", "umount", "xfs_io");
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
        Tool.run("xfs_io", "-x", "-c", "shutdown", root.toString()).orFail();
    }

    /// Mounts the image as the power cut has left it. No process may use it any more.
    public void restorePower() {
        Tool.run("umount", root.toString()).orFail();
        mount().orFail();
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
