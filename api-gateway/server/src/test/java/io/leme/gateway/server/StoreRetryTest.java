package io.leme.gateway.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.leme.client.error.StoreException;
import io.leme.gateway.config.StoreAccess;
import io.leme.machinery.pki.PkiDirectory;
import io.leme.testbed.cluster.ServerPorts;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreRetryTest {
    @Test
    void aStoreThatIsNotThereIsWaitedFor(@TempDir Path folder) {
        var keys = PkiDirectory.open(folder, Clock.systemUTC(), new SecureRandom());
        var access =
                new StoreAccess(
                        List.of("https://127.0.0.1:" + ServerPorts.next()),
                        Optional.of(keys.authorityCertificate()),
                        Optional.empty(),
                        StoreAccess.DEFAULT_PREFIX);
        try (var connection = StoreConnection.to(access, InstantSource.system())) {
            StoreException failure =
                    catchThrowableOfType(StoreException.class, connection::requireWritable);

            assertThat(StoreRetry.isRetryable(failure)).as("%s", failure).isTrue();
        }
    }
}
