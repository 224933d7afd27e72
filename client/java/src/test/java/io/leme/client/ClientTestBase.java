package io.leme.client;

import io.leme.client.fake.FakeEtcd;
import io.leme.client.fake.FakeStore;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/// Starts a fake etcd and a client of it for each test.
abstract class ClientTestBase {
    final FakeStore store = new FakeStore();
    final SkippingClock clock = new SkippingClock();
    FakeEtcd etcd;
    LemeClient client;

    @BeforeEach
    void start() throws IOException {
        etcd = startServer();
        client = clock.connect(etcd.endpoint());
    }

    /// Subclasses choose another transport.
    FakeEtcd startServer() throws IOException {
        return FakeEtcd.start(store);
    }

    @AfterEach
    void stop() throws InterruptedException {
        client.close();
        etcd.close();
    }
}
