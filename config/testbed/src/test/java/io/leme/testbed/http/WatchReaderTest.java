package io.leme.testbed.http;

import static io.leme.testbed.http.WatchEvents.envelope;
import static io.leme.testbed.http.WatchEvents.event;
import static io.leme.testbed.http.WatchEvents.field;
import static io.leme.testbed.http.WatchEvents.object;
import static io.leme.testbed.http.WatchEvents.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WatchReaderTest {
    private final List<ObjectHead> events = new ArrayList<>();
    private final CompletableFuture<ApiResponse> response = new CompletableFuture<>();

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 200, 100_000})
    void protobufEventsAreReadFromPiecesOfAnySize(int pieceBytes) {
        feed(watch(true), 200, event("ADDED", "a", 7).concat(event("BOOKMARK", "", 8)), pieceBytes);

        assertThat(events)
                .containsExactly(
                        new ObjectHead("ADDED", "a", "uid-a", "7", ""),
                        new ObjectHead("BOOKMARK", "", "uid-", "8", ""));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 100_000})
    void jsonEventsAreReadFromPiecesOfAnySize(int pieceBytes) {
        String added =
                """
                {"type":"ADDED","object":{"metadata":{"name":"ä","uid":"u","resourceVersion":"7"}}}
                """;
        String error =
                """
                {"type":"ERROR","object":{"metadata":{},"message":"too old"}}
                """;

        feed(watch(false), 200, ByteString.copyFromUtf8(added + error), pieceBytes);

        assertThat(events)
                .containsExactly(
                        new ObjectHead("ADDED", "ä", "u", "7", added),
                        new ObjectHead("ERROR", "too old", "", "", error));
    }

    @Test
    void anEndlessLineIsTheLastEvent() {
        feed(watch(false), 200, ByteString.copyFrom(new byte[(64 << 20) + 2]), (64 << 20) + 1);

        assertThat(events).map(ObjectHead::name).containsExactly("an event can't be read");
    }

    @Test
    void aQueueThatOverflowsFails() {
        var queue = new WatchQueue();
        for (int i = 0; i <= WatchQueue.MAX_EVENTS; i++) {
            queue.changed(null, new ObjectHead("ADDED", "a", "", "1", ""));
        }

        assertThatThrownBy(() -> queue.await(_ -> true, Duration.ZERO))
                .hasMessageEndingWith("were not read");
    }

    @Test
    void anEventThatLacksItsLastByteIsNotPassedOn() {
        ByteString whole = event("MODIFIED", "a", 7);

        feed(watch(true), 200, whole.substring(0, whole.size() - 1), 100);

        assertThat(events).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\0\0\0\2\n\t", "{\"type\":\"ADDED\"}\n"})
    void aMalformedEventIsTheLastOne(String malformed) {
        feed(
                watch(true),
                200,
                ByteString.copyFromUtf8(malformed).concat(event("ADDED", "a", 7)),
                3);

        assertThat(events).map(ObjectHead::name).containsExactly("an event can't be read");
    }

    @Test
    void aRefusalHasNoEvents() {
        feed(watch(false), 403, ByteString.copyFromUtf8("{\"code\":403}\n"), 5);

        assertThat(events).isEmpty();
        assertThat(response.join()).hasToString("status 403: {\"code\":403}");
    }

    @Test
    void aListGivesItsItemsAndItsMetadata() {
        ByteString metadata = text(2, "9").concat(text(3, "next"));
        ByteString list =
                field(2, object("a", 7))
                        .concat(field(2, object("b", 8)))
                        .concat(field(1, metadata));

        assertThat(whole(envelope(list)).page())
                .isEqualTo(
                        new ObjectHead.ListPage(
                                List.of("a", "b"), "9", "next", envelope(list).size()));
    }

    @Test
    void jsonIsNotTakenForProtobuf() {
        assertThatThrownBy(whole(ByteString.copyFromUtf8("{\"kind\":\"Pod\"}"))::head)
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aFieldThatIsLongerThanItsMessageIsMalformed() {
        assertThatThrownBy(whole(envelope(field(1, text(1, "name").substring(0, 4))))::head)
                .isInstanceOf(IndexOutOfBoundsException.class);
    }

    private ResponseReader watch(boolean protobuf) {
        return new WatchReader(protobuf, events::add, response::complete);
    }

    private ApiResponse whole(ByteString body) {
        feed(new ResponseReader(Integer.MAX_VALUE, response::complete), 200, body, 100);
        return response.join();
    }

    private static void feed(ResponseReader reader, int status, ByteString body, int pieceBytes) {
        byte[] all = body.toByteArray();
        reader.began(status);
        for (int at = 0; at < all.length; at += pieceBytes) {
            reader.read(
                    Unpooled.wrappedBuffer(all)
                            .setIndex(at, Math.min(all.length, at + pieceBytes)));
        }
        reader.completed();
    }
}
