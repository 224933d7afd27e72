package io.leme.client;

import io.leme.client.fake.FakeEtcd;
import java.io.IOException;

/// Leases of a server in the same JVM.
final class InProcessLeaseTest extends LeaseTest {
    @Override
    FakeEtcd startServer() throws IOException {
        return FakeEtcd.startInProcess(store);
    }
}
