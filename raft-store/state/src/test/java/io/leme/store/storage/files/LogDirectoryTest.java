package io.leme.store.storage.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogDirectoryTest {
    private static final String SEGMENT = "group/current/log_0-1";

    @TempDir private Path root;
    private Path data;
    private Path wal;

    @BeforeEach
    void places() throws IOException {
        data = Files.createDirectory(root.resolve("data"));
        wal = root.resolve("fast/wal");
    }

    @Test
    void aNewLogIsInTheWalDirectoryAlsoWhenTheFlagIsDropped() throws IOException {
        writeLog(LogDirectory.prepare(data, Optional.of(wal)));

        assertHasLog(wal.resolve("raft"));
        assertHasLog(LogDirectory.prepare(data, Optional.of(wal)));
        assertHasLog(LogDirectory.prepare(data, Optional.empty()));
    }

    /// The places of the whole log after each step of a move, and of an incomplete copy.
    @ParameterizedTest
    @CsvSource({
        "data/raft, , ",
        "data/raft, , fast/wal/raft.new",
        "data/raft.moved, fast/wal/raft.new, ",
        "data/raft.moved, fast/wal/raft, ",
        "data/raft.moved, , "
    })
    void anExistingLogIsMovedWhereverACrashInterruptedThat(String one, String other, String partial)
            throws IOException {
        writeLog(root.resolve(one));
        if (other != null) {
            writeLog(root.resolve(other));
        }
        if (partial != null) {
            Files.createDirectories(root.resolve(partial).resolve("group"));
        }

        assertHasLog(LogDirectory.prepare(data, Optional.of(wal)));

        assertThat(data.toFile().list()).containsExactly("raft");
        assertThat(data.resolve("raft")).isSymbolicLink();
        assertThat(wal.toFile().list()).containsExactly("raft");
    }

    @Test
    void anInterruptedMoveIsUndoneWithoutTheFlag() throws IOException {
        writeLog(data.resolve("raft.moved"));

        assertHasLog(LogDirectory.prepare(data, Optional.empty()));
    }

    @Test
    void theDataDirectoryMayBeTheWalDirectory() throws IOException {
        writeLog(data.resolve("raft"));

        assertHasLog(LogDirectory.prepare(data, Optional.of(data)));
    }

    @Test
    void aWalDirectoryThatIsGoneStopsTheStartUntilItsNewPlaceIsNamed() throws IOException {
        writeLog(LogDirectory.prepare(data, Optional.of(wal)));
        Path elsewhere = Files.move(wal, root.resolve("elsewhere"));

        assertThatIOException()
                .isThrownBy(() -> LogDirectory.prepare(data, Optional.of(wal)))
                .withMessageContaining("fast/wal/raft, which does not exist");
        assertHasLog(LogDirectory.prepare(data, Optional.of(elsewhere)));
    }

    @Test
    void anEmptyWalDirectoryDoesNotReplaceTheLog() throws IOException {
        writeLog(LogDirectory.prepare(data, Optional.of(wal)));

        assertHasLog(LogDirectory.prepare(data, Optional.of(root.resolve("other"))));
    }

    @Test
    void theLogOfADeletedDataDirectoryIsRefused() throws IOException {
        writeLog(wal.resolve("raft"));

        assertThatIOException()
                .isThrownBy(() -> LogDirectory.prepare(data, Optional.of(wal)))
                .withMessageContaining("is the log of another data directory");
        assertHasLog(wal.resolve("raft"));
    }

    private static void writeLog(Path log) throws IOException {
        Files.createDirectories(log.resolve(SEGMENT).getParent());
        Files.writeString(log.resolve(SEGMENT), "entries");
    }

    private static void assertHasLog(Path log) {
        assertThat(log.resolve(SEGMENT)).hasContent("entries");
    }
}
