package io.leme.store.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.Eventually;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.util.List;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class BlockedThreadsTest {
    @Test
    void aThreadIsBlockedInASystemCallButNotWhileItWaitsForATask() throws Exception {
        var threads = new BlockedThreads();
        Pipe pipe = Pipe.open();
        try (var pool = Executors.newSingleThreadExecutor(threads.watching(Thread::new));
                var source = pipe.source();
                var _ = pipe.sink()) {
            Thread idle = pool.submit(Thread::currentThread).get();
            Eventually.assertEventually(
                    () -> assertThat(idle.getState()).isEqualTo(Thread.State.WAITING));
            assertThat(List.of(threads.any(), threads.any())).containsOnly(false);

            var _ = pool.submit(() -> source.read(ByteBuffer.allocate(1)));
            Eventually.assertEventually(() -> assertThat(threads.any()).isTrue());
        }
    }
}
