package io.leme.common.file;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class DurableFilesTest {
    /// `/proc/sys` stands for a root file system on squashfs: it is read-only and refuses syncs.
    @Test
    @EnabledOnOs(OS.LINUX)
    void aDirectoryMayBeMountedOnAFileSystemThatRefusesSyncs() {
        Path parent = Path.of("/proc/sys");
        assertThatThrownBy(() -> DurableFiles.sync(parent))
                .isInstanceOf(UncheckedIOException.class);

        assertThatCode(() -> DurableFiles.createDirectories(parent.resolve("kernel")))
                .doesNotThrowAnyException();
    }

    @Test
    void aTreeThatCannotBeReachedIsNotTakenForAbsent(@TempDir Path folder) throws IOException {
        Path loop = Files.createSymbolicLink(folder.resolve("loop"), Path.of("loop"));

        DurableFiles.remove(folder.resolve("absent"));

        assertThatThrownBy(() -> DurableFiles.remove(loop.resolve("tree")))
                .isInstanceOf(IOException.class);
    }
}
