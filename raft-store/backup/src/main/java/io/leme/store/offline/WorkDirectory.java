package io.leme.store.offline;

import io.leme.common.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A temporary directory for copies of a state, which only its owner can read. It is deleted when
/// it is closed, and when a signal ends the process.
public final class WorkDirectory implements AutoCloseable {
    private final Path path;
    private final Thread atExit;

    public WorkDirectory(Path parent) throws IOException {
        Path made = Files.createTempDirectory(parent, "leme-snapshot-");
        this.path = made;
        this.atExit = new Thread(() -> DurableFiles.deleteTree(made), "delete-work-directory");
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    public Path path() {
        return path;
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException exiting) {
            // The hook is deleting it.
            return;
        }
        DurableFiles.deleteTree(path);
    }
}
