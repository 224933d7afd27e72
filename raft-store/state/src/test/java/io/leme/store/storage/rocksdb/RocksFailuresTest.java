package io.leme.store.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.storage.CorruptionException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.RocksDBException;

@EnabledOnOs(OS.LINUX)
final class RocksFailuresTest {
    @TempDir private Path directory;

    @ParameterizedTest
    @CsvSource({"false, true, true", "true, true, false", "false, false, false"})
    void aFailedReadIsDamageIfItFailsAgainAndTheDiskDoesNot(
            boolean tableIsReadable, boolean diskIsReadable, boolean damage) throws IOException {
        Path table = create("000009.sst", tableIsReadable);
        create("CURRENT", diskIsReadable);
        var error =
                new RocksDBException(
                        "While pread offset 0 len 4: " + table + ": Input/output error");

        assertThat(RocksFailures.translate("cannot read", error) instanceof CorruptionException)
                .isEqualTo(damage);
    }

    /// Each read of a directory fails, as that of a bad sector does.
    private Path create(String name, boolean readable) throws IOException {
        Path path = directory.resolve(name);
        Files.writeString(readable ? path : Files.createDirectory(path).resolve("file"), "bytes");
        return path;
    }
}
