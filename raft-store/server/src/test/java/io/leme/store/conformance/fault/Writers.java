package io.leme.store.conformance.fault;

import io.leme.fixtures.Eventually;
import io.leme.store.conformance.process.Member;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/// Sends puts without end, from clients that are spread over the members, until it is closed.
final class Writers implements AutoCloseable {
    private static final int CLIENTS = 8;
    private static final Duration BOUND = Duration.ofMinutes(2);

    /// Leaves the processors to the members. The clients still overlap.
    private static final long PAUSE_NANOS = 4_000_000;

    private final AtomicLong acknowledged = new AtomicLong();
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private volatile boolean closed;

    Writers(List<Member> members) {
        for (int i = 0; i < CLIENTS; i++) {
            Member member = members.get(i % members.size());
            String key = "key-" + i;
            executor.execute(() -> write(member, key));
        }
    }

    private void write(Member member, String key) {
        while (!closed) {
            if (Puts.put(member, key, "value", BOUND).isAnswered()) {
                acknowledged.incrementAndGet();
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    /// Waits until so many more puts are acknowledged.
    void awaitWrites(long more) {
        long goal = acknowledged.get() + more;
        Eventually.eventually(more + " more writes", () -> acknowledged.get() >= goal);
    }

    @Override
    public void close() {
        closed = true;
        executor.close();
    }
}
