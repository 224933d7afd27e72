package io.leme.store.follow;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.error.StoreErrorException;
import io.leme.wire.rpc.WatchResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SpillQueueTest {
    private Path file;
    private SpillQueue queue;

    @BeforeEach
    void openWithMemoryForTwo(@TempDir Path directory) throws IOException {
        file = directory.resolve("events");
        queue = new SpillQueue(file, 2L * response(1).getSerializedSize());
    }

    @AfterEach
    void close() throws IOException {
        queue.close();
        assertThat(file).doesNotExist();
    }

    @Test
    void responsesKeepTheirOrderThroughMemoryAndFile() throws IOException {
        for (int round = 0; round < 2; round++) {
            add(1, 2);
            assertThat(file).isEmptyFile();
            add(3, 4);
            assertThat(file).isNotEmptyFile();
            assertNext(1, 2, 3);
            assertThat(queue.isEmpty()).isFalse();
            // The memory is free again, but this must not overtake the file.
            add(5);
            assertNext(4, 5);
            assertThat(queue.isEmpty()).isTrue();
        }
    }

    @Test
    void theFirstFailureComesAfterWhatWasQueuedBeforeIt() throws IOException {
        var first = new FollowException("first");
        add(1, 2, 3);
        queue.end(first);
        queue.end(new FollowException("second"));
        add(4);

        assertNext(1, 2, 3);
        assertThatThrownBy(queue::take).isSameAs(first);
    }

    @Test
    void aResponseThatCannotBeStoredEndsTheQueueWithoutAGap() throws IOException {
        // A missing file has no usable space.
        Files.delete(file);
        add(1, 2, 3);
        assertNext(1, 2);
        add(4);

        assertThatThrownBy(queue::take).hasMessageContaining("cannot buffer");
    }

    @Test
    void aResponseOrTheEndWakesTheReader() throws Exception {
        Future<WatchResponse> served = waitingReader();
        add(1);
        assertThat(served.get()).isEqualTo(response(1));

        Future<WatchResponse> stopped = waitingReader();
        queue.close();
        assertThatThrownBy(stopped::get).hasCauseInstanceOf(StoreErrorException.class);
    }

    private Future<WatchResponse> waitingReader() throws Exception {
        var taken = new FutureTask<>(queue::take);
        Thread reader = Thread.ofPlatform().daemon().start(taken);
        assertEventually(() -> assertThat(reader.getState()).isEqualTo(Thread.State.WAITING));
        return taken;
    }

    private void add(int... ids) {
        for (int id : ids) {
            queue.add(response(id));
        }
    }

    private void assertNext(int... ids) throws IOException {
        for (int id : ids) {
            assertThat(queue.take()).isEqualTo(response(id));
        }
    }

    private static WatchResponse response(int id) {
        return WatchResponse.newBuilder().setWatchId(id).build();
    }
}
