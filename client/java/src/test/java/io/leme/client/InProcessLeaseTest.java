package io.leme.client;

import io.leme.client.fake.FakeEtcd;
import java.io.IOException;
import org.junit.jupiter.api.Tag;

/// Leases of a server in the same JVM.
@Tag("slow")
final class InProcessLeaseTest extends LeaseTest {
    @Override
    FakeEtcd startServer() throws IOException {
        return FakeEtcd.startInProcess(store);
    }
}
