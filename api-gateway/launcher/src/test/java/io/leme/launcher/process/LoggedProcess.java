package io.leme.launcher.process;

import static io.leme.fixtures.Eventually.eventually;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.BufferLeaks;
import io.leme.testbed.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A server in a process of its own. Both of its output streams go to one log.
public final class LoggedProcess implements AutoCloseable {
    private final ServerProcess process;

    /// Returns before the server is ready.
    ///
    /// @param folder its working directory, which is created
    public LoggedProcess(ProcessBuilder command, Path folder) throws IOException {
        Path log = Files.createTempFile(Files.createDirectories(folder), "leme", ".log");
        // The library of RocksDB is unpacked there.
        command.environment().put("ROCKSDB_SHAREDLIB_DIR", folder.toString());
        process = ServerProcess.start(command.directory(folder.toFile()), log);
    }

    /// Fails if the process ends first.
    public void awaitLog(String text) {
        eventually(() -> log().contains(text) || !process.isAlive());
        assertThat(log()).contains(text);
    }

    public String log() {
        return new String(process.logText().getBytes(ISO_8859_1), UTF_8);
    }

    /// Returns when the process has ended.
    public void kill() {
        process.kill();
    }

    @Override
    public void close() {
        kill();
        BufferLeaks.assertNoneIn(log());
    }
}
