package io.leme.client.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.LemeClient;
import io.leme.client.fake.FakeEtcd;
import io.leme.client.fake.FakeStore;
import io.leme.client.kv.ByteSequence;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the client in another JVM, because the JDK reads the name of its hosts file only once.
@Tag("process")
final class HostNameTest {
    @Test
    void aHostMayHaveAnUnderscore(@TempDir Path directory) throws Exception {
        Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 state_store\n");
        var store = new FakeStore();
        try (FakeEtcd etcd = FakeEtcd.start(store)) {
            Process client =
                    new ProcessBuilder(
                                    Path.of(System.getProperty("java.home"), "bin", "java")
                                            .toString(),
                                    "-Djdk.net.hosts.file=" + hosts,
                                    "-cp",
                                    System.getProperty("java.class.path"),
                                    PutOnce.class.getName(),
                                    etcd.endpoint().replace("127.0.0.1", "state_store"))
                            .redirectErrorStream(true)
                            .start();
            String output =
                    new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

            assertThat(client.waitFor()).as(output).isZero();
        }
        assertThat(store.revision()).isEqualTo(2);
    }

    static final class PutOnce {
        private PutOnce() {}

        public static void main(String[] endpoints) {
            try (LemeClient client =
                    LemeClient.builder()
                            .endpoints(endpoints)
                            .requestTimeout(Duration.ofMinutes(1))
                            .build()) {
                client.kv().put(ByteSequence.utf8("a"), ByteSequence.empty());
            }
        }
    }
}
