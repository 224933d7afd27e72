package io.leme.store.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnixSocketFileTest {
    @TempDir Path directory;

    @Test
    void aSocketIsDeletedOnlyWhenNobodyListens() throws IOException {
        Path path = directory.resolve("socket");
        try (var _ = listen(path)) {
            assertThatThrownBy(() -> UnixSocketFile.prepare(path))
                    .hasMessage("another process listens on this socket");
        }
        assertThat(path).exists();

        UnixSocketFile.prepare(path);

        assertThat(path).doesNotExist();
    }

    @Test
    void aFileWithDataStays() throws IOException {
        Path path = Files.writeString(directory.resolve("notes"), "data");

        assertThatThrownBy(() -> UnixSocketFile.prepare(path))
                .hasMessage("the file exists and is not a socket");
        assertThat(path).hasContent("data");
    }

    @Test
    void aLongPathIsRefusedWithTheLimit() {
        assertThatThrownBy(() -> UnixSocketFile.prepare(Path.of("x".repeat(107))))
                .hasMessage("the path has 107 bytes, and that of a socket may have 106");
    }

    private static ServerSocketChannel listen(Path path) throws IOException {
        return ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                .bind(UnixDomainSocketAddress.of(path));
    }
}
