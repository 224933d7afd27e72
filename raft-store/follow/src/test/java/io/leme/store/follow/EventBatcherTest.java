package io.leme.store.follow;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.leme.store.base.Bytes;
import io.leme.store.command.FollowChange;
import io.leme.store.command.KeyVersion;
import io.leme.store.command.VersionedKeyValue;
import io.leme.wire.kv.Event;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.WatchResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class EventBatcherTest {
    private final List<FollowChange.Events> log = new ArrayList<>();
    private final EventBatcher batcher = new EventBatcher(2, 0, log::add);

    @Test
    void revisionsShareACommandAndKeepTheirFields() {
        ByteString key = ByteString.copyFromUtf8("k");
        var put =
                KeyValue.newBuilder()
                        .setKey(key)
                        .setValue(key)
                        .setCreateRevision(2)
                        .setModRevision(5)
                        .setVersion(3)
                        .setLease(7);
        batcher.add(
                WatchResponse.newBuilder()
                        .addEvents(Event.newBuilder().setKv(put))
                        .addEvents(
                                Event.newBuilder()
                                        .setType(Event.EventType.DELETE)
                                        .setKv(KeyValue.newBuilder().setKey(key).setModRevision(6)))
                        .build());
        batcher.flush();

        Bytes name = Bytes.utf8("k");
        assertThat(log)
                .containsExactly(
                        new FollowChange.Events(
                                List.of(
                                        new KeyVersion(
                                                new VersionedKeyValue(name, name, 2, 5, 3, 7),
                                                0,
                                                false),
                                        KeyVersion.deletion(name, 6, 0)),
                                true));
    }

    @Test
    void aRevisionWaitsForItsLastFragment() {
        batcher.add(revision(2, 1, 0));
        batcher.add(revision(3, 2, 0).toBuilder().setFragment(true).build());
        assertThat(flushed(batcher)).containsExactly("2.0 to 2.0");

        batcher.add(revision(3, 1, 0));
        assertThat(flushed(batcher)).containsExactly("2.0 to 2.0", "3.0 to 3.2");
    }

    @Test
    void onlyARevisionThatExceedsACommandIsSplitAndItsPartsStayAlone() {
        batcher.add(revision(2, 1, 0));
        batcher.add(revision(3, EventBatcher.MAX_EVENTS, 0));
        batcher.add(revision(4, 2 * EventBatcher.MAX_EVENTS + 1, 0));
        batcher.add(revision(5, 1, 0));

        assertThat(flushed(batcher))
                .containsExactly(
                        "2.0 to 2.0",
                        "3.0 to 3.2047",
                        "4.0 to 4.2047 ...",
                        "4.2048 to 4.4095 ...",
                        "4.4096 to 4.4096",
                        "5.0 to 5.0");
    }

    @Test
    void onlyASingleEventMayExceedTheBytesOfACommand() {
        batcher.add(revision(2, 3, EventBatcher.MAX_BYTES / 2));
        batcher.add(revision(3, 1, EventBatcher.MAX_BYTES + 1));
        batcher.add(revision(4, 1, 1));

        assertThat(flushed(batcher))
                .containsExactly("2.0 to 2.1 ...", "2.2 to 2.2", "3.0 to 3.0", "4.0 to 4.0");
    }

    @Test
    void eventsThatTheFollowerHasAreDropped() {
        var resumed = new EventBatcher(3, 2, log::add);
        for (long revision = 2; revision <= 5; revision++) {
            resumed.add(revision(revision, 4, 0));
        }

        assertThat(flushed(resumed)).containsExactly("3.2 to 3.3", "4.0 to 5.3");
    }

    private static WatchResponse revision(long revision, int events, int valueBytes) {
        var kv =
                KeyValue.newBuilder()
                        .setModRevision(revision)
                        .setValue(ByteString.copyFrom(new byte[valueBytes]));
        return WatchResponse.newBuilder()
                .addAllEvents(Collections.nCopies(events, Event.newBuilder().setKv(kv).build()))
                .build();
    }

    /// The first and last event of each command so far, with dots if its revision goes on.
    private Stream<String> flushed(EventBatcher from) {
        from.flush();
        return log.stream()
                .map(events ->
                        place(events.versions().getFirst())
                                + " to "
                                + place(events.versions().getLast())
                                + (events.complete() ? "" : " ..."));
    }

    private static String place(KeyVersion event) {
        return event.revision() + "." + event.sub();
    }
}
