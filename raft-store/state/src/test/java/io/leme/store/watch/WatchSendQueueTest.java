package io.leme.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.mvcc.revision.Event;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Queues of clients that don't read share 2,000 bytes.
class WatchSendQueueTest {
    private final QueuedEvents all = new QueuedEvents(2000);
    private final RecordingSink client = new RecordingSink();
    private final WatchSendQueue first = new WatchSendQueue(client, all, _ -> {});
    private final WatchSendQueue second = new WatchSendQueue(client, all, _ -> {});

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

        assertThat(second.takesEvents(events(1).batch())).isFalse();
        client.setReady(true);
        assertThat(second.takesEvents(events(1).batch())).isTrue();
        client.setReady(false);
        second.add(events(10));
        assertThat(second.takesEvents(events(1).batch())).isFalse();
        first.clear();
        assertThat(second.takesEvents(events(1).batch())).isTrue();
        second.add(events(2000));
        client.setReady(true);
        second.drain();
        assertThat(all.isFull()).isFalse();
    }

    @Test
    void aConnectionIsFullWhenItsQueuedBytesReachTheFreeBytes() {
        var greedy = new WatchSendQueue(client, all.share(), _ -> {});
        var other = new WatchSendQueue(client, all.share(), _ -> {});
        greedy.add(events(1000));
        other.add(events(400));
        assertThat(greedy.takesEvents(events(1).batch())).isFalse();
        assertThat(other.takesEvents(events(1).batch())).isTrue();

        other.add(events(100));
        assertThat(other.takesEvents(events(1).batch())).isFalse();
        greedy.clear();
        assertThat(other.takesEvents(events(1).batch())).isTrue();
    }

    @Test
    void eventsWaitInOrderForTheMemoryOfAReadyClient() {
        client.setReady(true);
        client.setRoom(100);
        List<WatchMessage> messages = List.of(events(2000), events(1));
        messages.forEach(first::add);
        first.drain();

        assertThat(client.take()).isEmpty();
        assertThat(second.takesEvents(events(101).batch())).isFalse();
        assertThat(second.takesEvents(events(1).batch())).isTrue();
        client.setRoom(2000);
        first.drain();
        assertThat(client.take()).isEqualTo(messages);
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
