package io.leme.store.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.base.Bytes;
import io.leme.store.base.Ticker;
import io.leme.store.storage.Batch;
import io.leme.store.storage.CorruptionException;
import io.leme.store.storage.Table;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OpenFilesTest {
    private static final long FEW_DESCRIPTORS = 1024;
    private static final List<Bytes> KEYS =
            IntStream.range(100, 200).mapToObj(number -> Bytes.utf8("key" + number)).toList();

    @TempDir private Path directory;

    /// Compactions move these files without merging them, because their keys do not overlap.
    @BeforeEach
    void writeOneFileForEachKey() {
        try (RocksBackend backend = open(FEW_DESCRIPTORS)) {
            for (Bytes key : KEYS) {
                Batch batch = backend.newBatch();
                batch.put(Table.VALUES, key, key);
                backend.write(batch);
                backend.flush();
            }
        }
    }

    @EnabledOnOs(OS.LINUX)
    @ParameterizedTest
    @CsvSource({"1024, 1, 80", "16384, 100, 100"})
    void tableFilesAreClosedOnlyIfDescriptorsAreScarce(long descriptors, int least, int most)
            throws IOException {
        try (RocksBackend backend = open(descriptors)) {
            readAll(backend);

            assertThat(openTableFiles()).isBetween(least, most);
        }
    }

    @Test
    void aFileThatIsMissingAtTheStartIsDamage() throws IOException {
        Path missing = tableFiles().get(KEYS.size() / 2);
        Files.delete(missing);

        assertThatThrownBy(() -> open(FEW_DESCRIPTORS).close())
                .isInstanceOf(CorruptionException.class)
                .hasMessage(missing + " is missing");
    }

    @Test
    void aClosedFileThatIsDeletedIsDamage() throws IOException {
        try (RocksBackend backend = open(FEW_DESCRIPTORS)) {
            Path missing = tableFiles().get(KEYS.size() / 2);
            Files.delete(missing);

            assertThatThrownBy(() -> readAll(backend))
                    .isInstanceOf(CorruptionException.class)
                    .hasMessage(missing + " is missing");
        }
    }

    private RocksBackend open(long descriptors) {
        return RocksBackend.open(
                directory,
                RocksLatencyMetrics.NONE,
                Ticker.SYSTEM,
                RocksSettings.DEFAULT.withinDescriptors(descriptors));
    }

    private static void readAll(RocksBackend backend) {
        KEYS.forEach(key -> assertThat(backend.get(Table.VALUES, key)).isEqualTo(key));
    }

    private List<Path> tableFiles() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> TableFile.isNamed(file.toString())).sorted().toList();
        }
    }

    private int openTableFiles() throws IOException {
        int count = 0;
        for (File descriptor : new File("/proc/self/fd").listFiles()) {
            Path file = descriptor.getCanonicalFile().toPath();
            if (file.startsWith(directory.toRealPath()) && TableFile.isNamed(file.toString())) {
                count++;
            }
        }
        return count;
    }
}
