package io.leme.testbed.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.testbed.http.ApiEndpoint;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
class ServerCommandTest {
    @TempDir private Path directory;

    @Test
    void aCommandThatEndsIsReportedWithItsOutput() throws IOException {
        var endpoint =
                new ApiEndpoint(
                        "other",
                        URI.create("https://127.0.0.1:" + ServerPorts.next()),
                        new ApiEndpoint.ServerTrust(Optional.empty(), ""),
                        Optional.empty(),
                        Map.of());
        var command =
                new ServerSource.Shell(
                        "touch data; echo $((6 * 7)) is missing", endpoint, directory);

        assertThatThrownBy(command::open)
                .hasMessageContainingAll("did not get ready", "42 is missing");
        assertThat(directory).isEmptyDirectory();
    }
}
