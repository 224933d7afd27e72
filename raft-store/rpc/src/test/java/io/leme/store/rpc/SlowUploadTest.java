package io.leme.store.rpc;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.BytePool;
import io.leme.store.net.Http2Frames;
import io.leme.wire.rpc.KVGrpc;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Checks which slow uploads keep their memory after the port has refused another request.
class SlowUploadTest {
    private static final int REQUEST_BYTES = 500_000;
    private static final int PARTS_PER_PATIENCE = 4;

    enum Protocol {
        GRPC,
        HTTP_1,
        HTTP_2
    }

    @ParameterizedTest
    @EnumSource
    void aSteadyOneKeepsItsMemory(Protocol protocol) throws Exception {
        assertThat(reservedAfterPartsOf(10_000, protocol)).isPositive();
    }

    @ParameterizedTest
    @EnumSource
    void aTrickleGivesWay(Protocol protocol) throws Exception {
        assertThat(reservedAfterPartsOf(100, protocol)).isZero();
    }

    private static long reservedAfterPartsOf(int bytes, Protocol protocol) throws Exception {
        var port = new EmbeddedGrpcPort(new KVGrpc.KVImplBase() {}.bindService(), true);
        BytePool pool = port.requestMemory();
        byte[] part = new byte[bytes];
        if (protocol != Protocol.HTTP_1) {
            part = new Http2Frames().data(1, 0, part).toArray();
        }
        long pause = EmbeddedGrpcPort.PATIENCE.toNanos() / PARTS_PER_PATIENCE;
        try (var connection = port.connect()) {
            if (protocol != Protocol.HTTP_1) {
                connection.receive(Http2Frames.preface(), Integer.MAX_VALUE);
                // Without this acknowledgement, the parts would exceed the initial window of 64
                // KiB.
                var ack = new Http2Frames().frame(Http2FrameTypes.SETTINGS, Http2Flags.ACK, 0);
                connection.receive(ack.toArray(), Integer.MAX_VALUE);
            }
            connection.receive(head(protocol), Integer.MAX_VALUE);
            connection.receive(part, Integer.MAX_VALUE);
            assertThat(pool.newShare().newClaim().tryGrow(pool.limitBytes())).isFalse();
            for (int i = 0; i < 3 * PARTS_PER_PATIENCE; i++) {
                connection.channel().advanceTimeBy(pause, TimeUnit.NANOSECONDS);
                connection.receive(part, Integer.MAX_VALUE);
            }
            return pool.reservedBytes();
        }
    }

    private static byte[] head(Protocol protocol) {
        byte[] prefix = Arrays.copyOf(Http2Frames.message(new byte[REQUEST_BYTES]), 5);
        String[] post = {":method", "POST", ":scheme", "http", ":path", "/v3/kv/put"};
        return switch (protocol) {
            case GRPC ->
                    new Http2Frames().call(1, "/etcdserverpb.KV/Put").data(1, 0, prefix).toArray();
            case HTTP_1 ->
                    ("POST /v3/kv/put HTTP/1.1\r\nContent-Length: " + REQUEST_BYTES + "\r\n\r\n")
                            .getBytes(US_ASCII);
            case HTTP_2 -> new Http2Frames().headers(1, Http2Frames.END_HEADERS, post).toArray();
        };
    }
}
