package io.leme.store.conformance.disk;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.leme.fixtures.Programs;
import io.leme.store.conformance.process.Tool;
import io.leme.store.storage.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A mounted ext4 file system in a file, which is deleted when it is closed.
record SmallDisk(Path root) implements AutoCloseable {
    /// Skips the calling test where images cannot be mounted.
    static SmallDisk mount(int megabytes) throws IOException {
        Programs.require("mkfs.ext4", "mount", "umount");
        Path directory = Files.createTempDirectory("leme-disk-");
        Path root = Files.createDirectory(directory.resolve("mounted"));
        String image = directory.resolve("image").toString();
        // Small file systems would get blocks of 1 KB.
        Tool.run("mkfs.ext4", "-q", "-b4096", image, megabytes + "M").orFail();
        boolean mounted = Tool.run("mount", "-o", "loop", image, root.toString()).exitCode() == 0;
        if (!mounted) {
            DurableFiles.deleteTree(directory);
        }
        assumeTrue(mounted, "disk images cannot be mounted without root and loop");
        return new SmallDisk(root);
    }

    @Override
    public void close() {
        Tool.run("umount", "--lazy", root.toString()).orFail();
        DurableFiles.deleteTree(root.getParent());
    }
}
