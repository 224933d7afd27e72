package io.leme.store.rpc.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.leme.store.base.Bytes;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.mvcc.revision.Event;
import io.leme.store.rpc.convert.ProtobufEventEncoder;
import io.leme.store.watch.EncodedEvent;
import io.leme.store.watch.EventBatch;
import io.leme.store.watch.EventField;
import io.leme.store.watch.RevisionBatcher;
import io.leme.store.watch.WatchMessage;
import io.leme.wire.rpc.WatchResponse;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WatchResponseMarshallerTest {
    private static final Bytes LARGE = Bytes.utf8("x".repeat(5000));

    @Test
    void eventsAreTheSameInThisProcessAndOnAConnection() throws IOException {
        for (boolean withPrevious : new boolean[] {false, true}) {
            EventBatch batch = batch(withPrevious);
            WatchResponse whole = inProcess(batch, Integer.MAX_VALUE);
            WatchResponse.Builder sent = WatchResponse.newBuilder();
            for (byte[] event : batch.fields().stream().map(EventField::bytes).toList()) {
                sent.mergeFrom(event);
            }

            assertThat(sent.build()).isEqualTo(whole).isEqualTo(inProcess(batch, 100));
            assertThat(batch.bytes()).isEqualTo(whole.getSerializedSize());
            assertThat(sent.getEventsList())
                    .hasSize(2)
                    .allMatch(each -> each.hasPrevKv() == withPrevious);
        }
    }

    @Test
    void aLargeEventIsWrittenStraightIntoABuffer() {
        for (boolean withPrevious : new boolean[] {false, true}) {
            EventField large = batch(withPrevious).fields().getLast();
            ByteBuffer target = ByteBuffer.allocateDirect(large.length());

            ProtobufEventEncoder.encodeTo(target, large.event());

            assertThat(target.clear()).isEqualTo(ByteBuffer.wrap(large.bytes()));
        }
    }

    @Test
    void eventsHaveTheBytesOfGeneratedMessages() {
        var gone = new VersionedKeyValue(Bytes.utf8("a"), Bytes.EMPTY, 0, 300, 0, 0);
        var leased = new VersionedKeyValue(gone.key(), LARGE, 128, Long.MAX_VALUE, 7, -5);
        for (Event event :
                List.of(
                        new Event(Event.Kind.DELETE, gone, Optional.of(leased)),
                        new Event(Event.Kind.PUT, leased, Optional.empty()))) {
            for (boolean withPrevious : new boolean[] {false, true}) {
                var message = ProtobufEventEncoder.message(event, withPrevious);

                assertThat(new ProtobufEventEncoder().encode(event, withPrevious))
                        .isEqualTo(
                                WatchResponse.newBuilder()
                                        .addEvents(message)
                                        .build()
                                        .toByteArray());
            }
        }
    }

    /// @param step the most bytes that the client reads at once
    private static WatchResponse inProcess(EventBatch batch, int step) throws IOException {
        var frames = new WatchResponseMarshaller(_ -> ByteString.EMPTY, () -> 0);
        InputStream message = frames.stream(new WatchMessage.Events(0, 4, batch, false));
        byte[] bytes = new byte[message.available()];
        for (int at = 0; at < bytes.length; ) {
            at += message.read(bytes, at, Math.min(step, bytes.length - at));
        }
        assertThat(message.read()).isNegative();
        return WatchResponse.parseFrom(bytes).toBuilder().clearHeader().build();
    }

    /// A small value, and a large one that replaces it.
    private static EventBatch batch(boolean withPrevious) {
        var batcher = new RevisionBatcher(new ProtobufEventEncoder(), withPrevious);
        var before = new VersionedKeyValue(Bytes.utf8("a"), Bytes.utf8("1"), 2, 2, 1, 0);
        var small = new VersionedKeyValue(before.key(), Bytes.utf8("2"), 2, 3, 2, 0);
        var large = new VersionedKeyValue(before.key(), LARGE, 2, 4, 3, 0);
        batcher.add(3, new EncodedEvent(new Event(Event.Kind.PUT, small, Optional.of(before))));
        batcher.add(4, new EncodedEvent(new Event(Event.Kind.PUT, large, Optional.of(small))));
        return batcher.pieces().getFirst().events();
    }
}
