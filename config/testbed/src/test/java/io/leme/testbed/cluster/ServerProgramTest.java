package io.leme.testbed.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
class ServerProgramTest {
    @TempDir private Path directory;

    @Test
    void theTitleHasTheVersionThatTheBinaryPrints() throws IOException {
        Path binary = directory.resolve("store");
        Files.writeString(binary, "#!/bin/sh\necho 'store Version: 3.4.23'\n");
        assertThat(binary.toFile().setExecutable(true)).isTrue();

        assertThat(ServerProgram.etcd("etcd", binary.toString()).title()).isEqualTo("etcd 3.4.23");
    }

    @Test
    void missingBinariesAndLongerCommandsHaveNoVersion() {
        assertThat(ServerProgram.etcd("etcd", "/no/such/binary").title()).isEqualTo("etcd");
        assertThat(ServerProgram.leme(List.of()).title()).isEqualTo("leme");
    }
}
