package io.leme.gateway.kind.network.allocation;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.Eventually;
import io.leme.gateway.kind.network.ServiceFixture;
import io.leme.gateway.storage.StoredType;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.format.PortRange;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class PortBitmapTest extends ServiceFixture {
    private static final String RANGES = "/registry/ranges/";

    private final PortBitmap bitmap =
            new PortBitmap(
                    stores.open(
                            new StoredType(
                                    new GroupResource("", "rangeallocations"),
                                    PortBitmap.KIND,
                                    RANGES,
                                    (_, _) -> "")),
                    new PortRange(1, 9),
                    served.services().allocators().services());
    private final List<Integer> given = new CopyOnWriteArrayList<>();

    @Test
    void theThreadsThatWaitShareOneWriteAndNoPort() throws InterruptedException {
        List<Thread> waiting = new ArrayList<>();
        keys.beforeNextWrite(
                RANGES, () -> List.of(1, 2, 3, 3).forEach(port -> waiting.add(startWaiting(port))));
        long revision = keys.revision();

        take(1);
        for (Thread each : waiting) {
            each.join();
        }

        assertThat(given).containsExactlyInAnyOrder(1, 2, 3);
        assertThat(bitmap.read().ports().stream()).containsExactly(1, 2, 3);
        assertThat(keys.revision()).isEqualTo(revision + 2);
    }

    private Thread startWaiting(int port) {
        Thread thread = Thread.ofPlatform().start(() -> take(port));
        Eventually.assertEventually(
                () -> assertThat(thread.getState()).isEqualTo(Thread.State.WAITING));
        return thread;
    }

    private void take(int port) {
        if (!bitmap.set(port).ports().get(port)) {
            given.add(port);
        }
    }
}
