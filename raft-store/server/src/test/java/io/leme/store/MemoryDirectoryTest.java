package io.leme.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemoryDirectoryTest {
    @TempDir Path parent;

    @Test
    void nothingIsLeftAfterItsEnd() throws IOException {
        try (var directory = MemoryDirectory.create(parent)) {
            Files.writeString(Files.createDirectories(directory.data()).resolve("file"), "a");
            assertThat(parent).isNotEmptyDirectory();
        }

        assertThat(parent).isEmptyDirectory();
    }

    @Test
    void whatAKilledProcessHasLeftIsDeletedAndNothingElse() throws IOException {
        Path abandoned = Files.createDirectory(parent.resolve("leme-in-memory-0-1"));
        Files.createFile(abandoned.resolve("in-memory.lock"));
        Files.createDirectories(abandoned.resolve("data/store"));
        Path justCreated = Files.createDirectory(parent.resolve("leme-in-memory-0-2"));
        Path other = Files.createDirectory(parent.resolve("leme-data"));
        Files.createFile(other.resolve("in-memory.lock"));

        try (var first = MemoryDirectory.create(parent);
                var second = MemoryDirectory.create(parent)) {
            assertThat(parent)
                    .isDirectoryContaining(path -> first.data().startsWith(path))
                    .isDirectoryContaining(path -> second.data().startsWith(path));
            assertThat(abandoned).doesNotExist();
            assertThat(justCreated).exists();
            assertThat(other).exists();
        }
    }
}
