package io.leme.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.mvcc.revision.Event;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Queues of clients that don't read share 2,000 bytes.
class WatchSendQueueTest {
    private final QueuedEvents all = new QueuedEvents(2000);
    private final RecordingSink client = new RecordingSink();
    private final WatchSendQueue first = new WatchSendQueue(client, all, _ -> {}, _ -> {});
    private final WatchSendQueue second = new WatchSendQueue(client, all, _ -> {}, _ -> {});

    @BeforeEach
    void stopReading() {
        client.setReady(false);
    }

    @Test
    void sharedEventsCountOnce() {
        WatchMessage.Events shared = events(1500);
        first.add(shared);
        second.add(shared);

        assertThat(all.isFull()).isFalse();
    }

    @Test
    void onlyAReadyClientGetsEventsUntilMemoryReturns() {
        first.add(events(2000));

        assertThat(second.takesEvents()).isFalse();
        client.setReady(true);
        assertThat(second.takesEvents()).isTrue();
        client.setReady(false);
        second.add(events(10));
        assertThat(second.takesEvents()).isFalse();
        first.clear();
        assertThat(second.takesEvents()).isTrue();
        second.add(events(2000));
        client.setReady(true);
        second.drain();
        assertThat(all.isFull()).isFalse();
    }

    @Test
    void aConnectionIsFullWhenItsQueuedBytesReachTheFreeBytes() {
        var greedy = new WatchSendQueue(client, all.share(), _ -> {}, _ -> {});
        var other = new WatchSendQueue(client, all.share(), _ -> {}, _ -> {});
        greedy.add(events(1000));
        other.add(events(400));
        assertThat(greedy.takesEvents()).isFalse();
        assertThat(other.takesEvents()).isTrue();

        other.add(events(100));
        assertThat(other.takesEvents()).isFalse();
        greedy.clear();
        assertThat(other.takesEvents()).isTrue();
    }

    private static WatchMessage.Events events(int bytes) {
        var batcher = new RevisionBatcher((_, _) -> new byte[bytes], false);
        batcher.add(
                1,
                new EncodedEvent(
                        new Event(
                                Event.Kind.PUT,
                                new VersionedKeyValue(Bytes.EMPTY, Bytes.EMPTY, 1, 1, 1, 0),
                                Optional.empty())));
        return new WatchMessage.Events(1, 1, batcher.pieces().getFirst().events(), false);
    }
}
