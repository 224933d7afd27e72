package io.leme.store.rpc.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.fuzz.FuzzInputs;
import io.leme.fixtures.fuzz.FuzzTarget;
import io.leme.store.base.BytePool;
import io.leme.store.net.EmbeddedConnection;
import io.leme.store.rpc.EmptyServices;
import io.leme.store.rpc.RawConnection;
import io.leme.store.rpc.call.InboundMemory;
import io.leme.store.rpc.limit.ConnectionLimit;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The bytes of a connection with HTTP/1.1, JSON and WebSocket. No response is an error of the
/// member, and no memory stays reserved.
class Http1FuzzTest implements FuzzTarget {
    private static final String TXN =
            """
            {"compare":[{"key":"YQ==","target":"MOD","mod_revision":"3","result":1}],\
            "success":[{"requestPut":{"key":"YQ==","lease":-1,"prev_kv":true}},\
            {"request_txn":{"failure":[{"request_range":{"limit":1e2}}]}}]}\
            """;
    private static final String WATCH = "{\"create_request\":{\"filters\":[\"NOPUT\"]}}\n";
    private static final String GET =
            "GET /version?a=%41 HTTP/1.1\r\nHost: a:1\r\nOrigin: b\r\n\r\n";
    private static final String CHUNKED =
            "POST /v3/watch HTTP/1.1\r\nTransfer-Encoding: chunked\r\nExpect: 100-continue\r\n\r\n";

    private final HttpEndpoints endpoints = EmptyServices.endpoints();

    @Override
    public List<byte[]> seeds() {
        return Stream.of(
                        GET + "HEAD /metrics HTTP/1.0\r\n\r\n",
                        RawConnection.post("/v3/kv/txn", "Authorization: token\r\n", TXN),
                        CHUNKED
                                + "%x;a=b\r\n%s\r\n2\r\n{}\r\n0\r\nA: b\r\n\r\n"
                                        .formatted(WATCH.length(), WATCH),
                        RawConnection.upgrade("/v3/watch", "Cookie: token=a\r\n")
                                + frame(0x01, WATCH)
                                + frame(0x89, "ping")
                                + frame(0x80, "{}")
                                + frame(0x88, ""),
                        RawConnection.upgrade(
                                        "/v3/lease/grant", "Sec-WebSocket-Protocol: Bearer, a\r\n")
                                + frame(0x82, "{\"TTL\":\"5\"}"))
                .map(FuzzInputs::bytes)
                .toList();
    }

    /// Its mask is zero.
    private static String frame(int first, String payload) {
        return "%c%c\0\0\0\0%s".formatted(first, 0x80 | payload.length(), payload);
    }

    @Override
    public boolean accepts(byte[] input) {
        String responses = exchange(input);
        assertThat(responses).doesNotContain(" 500 Internal Server Error\r\n");
        return responses.contains(" 200 OK\r\n") || responses.contains(" 101 Switching");
    }

    private String exchange(byte[] input) {
        var pool = new BytePool(8 << 20);
        var limit = new ConnectionLimit(1, 5 << 20);
        var memory =
                new InboundMemory(new InboundMemory.Limits(pool, 1 << 20, Duration.ofHours(1)));
        String responses;
        try (var connection = new EmbeddedConnection()) {
            Http1Handler.pipeline(endpoints, memory, limit.open(connection.channel()))
                    .forEach(connection.channel().pipeline()::addLast);
            // A client waits for the response to its upgrade.
            int head =
                    Math.min(input.length, new String(input, ISO_8859_1).indexOf("\r\n\r\n") + 4);
            connection.receive(Arrays.copyOf(input, head), FuzzInputs.pieceBytes(input));
            connection.receive(
                    Arrays.copyOfRange(input, head, input.length), FuzzInputs.pieceBytes(input));
            responses = new String(connection.written(), ISO_8859_1);
        }
        assertThat(pool.reservedBytes() + limit.streamBytes().used()).as("reserved").isZero();
        return responses;
    }

    @Test
    void anInvalidWebSocketFrameIsAnsweredWithACloseFrame() {
        String unmasked = "\201\0";

        assertThat(exchange(FuzzInputs.bytes(RawConnection.upgrade("/v3/watch", "") + unmasked)))
                .containsPattern("\r\n\r\n\210(?s:.)\3\352");
    }

    @Override
    public long maxAllocatedBytes(int inputBytes) {
        return (2 << 20) + 3000L * inputBytes;
    }

    @Override
    public int inputsPerRound() {
        return 600;
    }
}
