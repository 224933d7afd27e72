package io.leme.client.process;

import io.leme.client.LemeClient;
import io.leme.client.SkippingClock;
import io.leme.client.kv.DeleteOptions;
import io.leme.client.kv.KeyRange;
import io.leme.testbed.cluster.EtcdProcess;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/// Starts one etcd for a class. Each test gets a new client, and begins without keys.
abstract class SharedEtcdTestBase {
    @AutoClose static EtcdProcess etcd;

    final SkippingClock clock = new SkippingClock();
    final LemeClient client = clock.connect(etcd.endpoint());

    @BeforeAll
    static void startEtcd(@TempDir Path directory) throws IOException {
        etcd = EtcdProcess.start(directory);
    }

    @AfterEach
    void deleteKeysAndCloseClient() {
        try (client) {
            client.kv().delete(KeyRange.all(), DeleteOptions.standard());
        }
    }
}
