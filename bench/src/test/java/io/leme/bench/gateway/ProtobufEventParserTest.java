package io.leme.bench.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProtobufEventParserTest implements ProtobufEventParser.Listener {
    private final List<String> seen = new ArrayList<>();
    private final ProtobufEventParser parser = new ProtobufEventParser(this);

    @Override
    public void event(String type, long resourceVersion) {
        seen.add(type + " " + resourceVersion);
    }

    @Override
    public void error(String text) {
        seen.add("error: " + text);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 1000, 100_000})
    void eventsAreReadFromPiecesOfAnySize(int pieceBytes) {
        ByteBuf body =
                Unpooled.copiedBuffer(
                        WatchEvents.event("ADDED", 7),
                        WatchEvents.event("BOOKMARK", 12),
                        WatchEvents.event("DELETED", 1L << 40));

        while (body.isReadable()) {
            parser.read(body.readSlice(Math.min(pieceBytes, body.readableBytes())));
        }

        assertThat(seen).containsExactly("ADDED 7", "BOOKMARK 12", "DELETED 1099511627776");
    }

    @Test
    void anEventThatLacksItsLastByteIsNotCounted() {
        byte[] event = WatchEvents.event("MODIFIED", 7);

        parser.read(Unpooled.wrappedBuffer(event, 0, event.length - 1));

        assertThat(seen).isEmpty();
    }

    @Test
    void errorsAndMalformedEventsAreReported() {
        parser.read(Unpooled.wrappedBuffer(WatchEvents.expired()));
        parser.read(Unpooled.wrappedBuffer(new byte[] {0, 0, 0, 2, 10, 9}));

        assertThat(seen).hasSize(2);
        assertThat(seen.getFirst()).startsWith("error: ").contains("too old resource version");
        assertThat(seen.getLast()).startsWith("error: an event can't be read");
    }
}
