package io.leme.bench.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.testbed.http.MessageScanner;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WatchEventsTest {
    private final List<String> seen = new ArrayList<>();
    private final MessageScanner parser =
            MessageScanner.ofWatch(event -> seen.add(event.eventType() + " " + event.version()));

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
        assertThat(failureAfter(WatchEvents.expired())).contains("too old resource version");
        assertThat(failureAfter(new byte[] {0, 0, 0, 2, 10, 9}))
                .isEqualTo("an event can't be read");
    }

    private static String failureAfter(byte[] event) {
        var watch = new ResumingWatch("/pods", 1);
        watch.response(new CompletableFuture<>()).part(Unpooled.wrappedBuffer(event));
        return watch.failure().orElseThrow();
    }
}
