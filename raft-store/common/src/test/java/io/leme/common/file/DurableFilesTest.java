package io.leme.common.file;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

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
}
