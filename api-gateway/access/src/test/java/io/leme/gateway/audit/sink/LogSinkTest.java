package io.leme.gateway.audit.sink;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LogSinkTest {
    private final List<String> writes = new CopyOnWriteArrayList<>();
    private final CountDownLatch disk = new CountDownLatch(1);
    private final LogOutput slow =
            (lines, length) -> {
                writes.add(new String(lines, 0, length, StandardCharsets.UTF_8));
                try {
                    disk.await();
                } catch (InterruptedException e) {
                    throw new IOException(e);
                }
            };

    @AfterEach
    void releaseDisk() {
        disk.countDown();
    }

    @Test
    void callersThatWaitForASlowWriteShareTheNext() throws Exception {
        var sink = new LogSink(slow);
        List<FutureTask<Boolean>> calls = new ArrayList<>();
        for (String line : List.of("a", "b", "c")) {
            calls.add(call(sink, line));
            Thread caller = Thread.ofPlatform().start(calls.getLast());
            eventually(() ->
                    caller.getState() != Thread.State.RUNNABLE
                            && caller.getState() != Thread.State.BLOCKED
                            && !writes.isEmpty());
        }
        assertThat(calls).noneMatch(FutureTask::isDone);

        disk.countDown();

        for (FutureTask<Boolean> each : calls) {
            assertThat(each.get()).isTrue();
        }
        assertThat(writes).containsExactly("a", "bc");
    }

    @Test
    void aCallerGivesUpBehindAWriteThatDoesNotReturn() throws Exception {
        var sink = new LogSink(slow, Duration.ofMillis(1));
        FutureTask<Boolean> stuck = call(sink, "a");
        Thread.startVirtualThread(stuck);
        eventually(() -> !writes.isEmpty());

        assertThatThrownBy(() -> sink.write(lines("b"))).hasMessageContaining("has not returned");
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> sink.write(lines("c"))).isInstanceOf(InterruptedException.class);

        disk.countDown();
        assertThat(stuck.get()).isTrue();
        sink.write(lines("d"));
        assertThat(writes).containsExactly("a", "d");
    }

    @Test
    void everyLineOfConcurrentCallersIsWrittenWholeAndOnce() {
        disk.countDown();
        var sink = new LogSink(slow);
        List<String> all =
                IntStream.range(0, 400)
                        .mapToObj(i -> i + "x".repeat(i % 100 == 0 ? 70_000 : i))
                        .toList();

        try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
            all.forEach(line -> callers.execute(call(sink, line + "\n")));
        }

        assertThat(writes).allMatch(each -> each.endsWith("\n"));
        assertThat(writes.stream().flatMap(String::lines).sorted().toList())
                .isEqualTo(all.stream().sorted().toList());
    }

    @Test
    void aFullDiskFailsOnlyTheWritesThatMeetIt() throws Exception {
        var full = new AtomicBoolean(true);
        var sink =
                new LogSink((_, _) -> {
                    if (full.getAndSet(false)) {
                        throw new IOException("No space left on device");
                    }
                });

        assertThatThrownBy(() -> sink.write(lines("a"))).hasMessage("No space left on device");
        sink.write(lines("b"));
    }

    private static FutureTask<Boolean> call(LogSink sink, String line) {
        return new FutureTask<>(() -> {
            sink.write(lines(line));
            return true;
        });
    }

    private static List<byte[]> lines(String line) {
        return List.of(line.getBytes(StandardCharsets.UTF_8));
    }
}
