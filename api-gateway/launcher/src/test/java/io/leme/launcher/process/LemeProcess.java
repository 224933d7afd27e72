package io.leme.launcher.process;

import static io.leme.fixtures.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.BufferLeaks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A server in a process of its own. Both of its output streams go to one log.
public final class LemeProcess implements AutoCloseable {
    private final Process process;
    private final Path log;

    /// Returns before the server is ready.
    ///
    /// @param folder its working directory, which is created
    public LemeProcess(ProcessBuilder command, Path folder) throws IOException {
        log = Files.createTempFile(Files.createDirectories(folder), "leme", ".log");
        // The library of RocksDB is unpacked there.
        command.environment().put("ROCKSDB_SHAREDLIB_DIR", folder.toString());
        process =
                command.directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
    }

    /// Fails if the process ends first.
    public void awaitLog(String text) {
        eventually(() -> log().contains(text) || !process.isAlive());
        assertThat(log()).contains(text);
    }

    public String log() {
        try {
            return new String(Files.readAllBytes(log), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns when the process has ended.
    public void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        kill();
        BufferLeaks.assertNoneIn(log());
    }
}
