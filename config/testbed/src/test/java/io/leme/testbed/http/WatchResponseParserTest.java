package io.leme.testbed.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.leme.testbed.load.Loads;
import io.leme.wire.kv.Event;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.WatchResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WatchResponseParserTest {
    private final List<String> events = new ArrayList<>();
    private final WatchResponseParser parser =
            new WatchResponseParser((revision, sent) -> events.add(revision + " at " + sent));

    @Test
    void readsSendTimeAndRevisionOfEveryEvent() throws IOException {
        parse(
                WatchResponse.newBuilder()
                        .setHeader(ResponseHeader.newBuilder().setMemberId(-1).setRevision(9))
                        .setWatchId(4)
                        .addEvents(event(42, 7))
                        .addEvents(event(43, 8))
                        .addEvents(
                                Event.newBuilder()
                                        .setKv(
                                                KeyValue.newBuilder()
                                                        .setValue(
                                                                ByteString.copyFromUtf8(
                                                                        "short")))));

        assertThat(events).containsExactly("7 at 42", "8 at 43", "0 at 0");
        assertThat(parser.events).isEqualTo(3);
    }

    @Test
    void countsCreatedAndCancelledWatchers() throws IOException {
        parse(WatchResponse.newBuilder().setCreated(true));
        parse(WatchResponse.newBuilder().setCreated(true).setCanceled(true));

        assertThat(parser.created).isEqualTo(2);
        assertThat(parser.canceled).isOne();
    }

    private static Event event(long nanos, long revision) {
        ByteString value = ByteString.copyFrom(new byte[32]);
        return Event.newBuilder()
                .setKv(
                        KeyValue.newBuilder()
                                .setKey(ByteString.copyFromUtf8("a"))
                                .setModRevision(revision)
                                .setValue(Loads.stamped(nanos, value)))
                .build();
    }

    private void parse(WatchResponse.Builder response) throws IOException {
        parser.read(response.build().toByteString().newCodedInput());
    }
}
