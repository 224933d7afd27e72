package io.leme.store.ratis.transport;

import static io.leme.store.net.Http2Frames.END_HEADERS;
import static io.leme.store.net.Http2Frames.END_STREAM;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.fuzz.FuzzInputs;
import io.leme.fixtures.fuzz.FuzzTarget;
import io.leme.store.error.GrpcCode;
import io.leme.store.net.EmbeddedConnection;
import io.leme.store.net.Http2Frames;
import io.leme.store.net.Http2Responses;
import io.leme.store.ratis.config.RatisSettings.Address;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The frames go to a connection that serves, and to one that has dialled and made two calls. Each
/// listener learns of its end exactly once, and no memory stays held.
class PeerFramesFuzzTest implements FuzzTarget {
    private static final byte[] MESSAGE = Http2Frames.message(FuzzInputs.bytes("a message"));
    private static final String[] RESPONSE = {":status", "200", "content-type", "application/grpc"};

    @Override
    public List<byte[]> seeds() {
        int last = END_STREAM | END_HEADERS;
        return Stream.of(
                        new Http2Frames()
                                .call(1, "/a/b", "leme-member", "1f")
                                .data(1, 0, MESSAGE)
                                .splitData(1, END_STREAM, MESSAGE),
                        new Http2Frames()
                                .call(1, "/a/b")
                                .call(3, "/none")
                                .data(1, 0, MESSAGE)
                                .controls(1)
                                .call(5, "/a/b")
                                .headers(5, last, "a", "b"),
                        new Http2Frames()
                                .headers(3, END_HEADERS, RESPONSE)
                                .splitData(3, 0, MESSAGE)
                                .headers(3, last, "grpc-status", "0")
                                .headers(5, last, "grpc-status", "7", "grpc-message", "a%20b"),
                        new Http2Frames()
                                .headers(3, END_HEADERS, RESPONSE)
                                .data(3, 0, MESSAGE)
                                .controls(3)
                                .frame(Http2FrameTypes.GO_AWAY, 0, 0, new byte[8]))
                .map(Http2Frames::toArray)
                .toList();
    }

    @Override
    public boolean accepts(byte[] input) throws Http2Exception {
        List<Listener> listeners = new ArrayList<>();
        serve(input, listeners);
        dial(input, listeners);
        for (Listener listener : listeners) {
            assertThat(listener.ends).as("ends of a stream").isOne();
        }
        return listeners.stream().anyMatch(listener -> listener.messages > 0);
    }

    @Test
    void aPushedStreamIsAnErrorOfItsSender() {
        byte[] promisedStream = {0, 0, 0, 2};
        requireNoFinding(
                new Http2Frames()
                        .frame(Http2FrameTypes.SETTINGS, 1, 0)
                        .frame(Http2FrameTypes.PUSH_PROMISE, END_HEADERS, 3, promisedStream)
                        .headers(2, END_STREAM | END_HEADERS, RESPONSE)
                        .toArray());
    }

    @Test
    void soIsAStreamThatTheServingSideOpens() {
        requireNoFinding(
                new Http2Frames().headers(2, END_STREAM | END_HEADERS, RESPONSE).toArray());
    }

    private static void serve(byte[] input, List<Listener> listeners) throws Http2Exception {
        PeerLimits limits = PeerLimits.ofHeap();
        StreamService echo =
                (method, _, stream) -> {
                    if (!method.equals("/a/b")) {
                        throw new StreamException(GrpcCode.UNIMPLEMENTED, method);
                    }
                    listeners.add(new Listener(stream));
                    return listeners.getLast();
                };
        try (var connection = new EmbeddedConnection()) {
            PeerConnection.serve(loopOf(connection), connection.channel(), echo, limits);
            connection.receive(Http2Frames.preface(), Integer.MAX_VALUE);
            connection.receive(input, FuzzInputs.pieceBytes(input));
            var _ = new Http2Responses(connection.written());
        }
        assertThat(limits.heldBytes()).isZero();
    }

    private static void dial(byte[] input, List<Listener> listeners) throws Http2Exception {
        try (var connection = new EmbeddedConnection()) {
            PeerEventLoop loop = loopOf(connection);
            var dialled = PeerConnection.dialled(loop, connection.channel());
            connection.receive(
                    new Http2Frames().frame(Http2FrameTypes.SETTINGS, 0, 0).toArray(),
                    Integer.MAX_VALUE);
            for (int i = 0; i < 2; i++) {
                var stream = new PeerStream(loop);
                listeners.add(new Listener(stream));
                stream.input().setListener(listeners.getLast());
                dialled.open(stream, GrpcHeaders.request("/a/b", new Address("a", 1), false, 7));
            }
            connection.receive(input, FuzzInputs.pieceBytes(input));
            byte[] written = connection.written();
            int preface = Http2CodecUtil.connectionPrefaceBuf().readableBytes();
            var _ = new Http2Responses(Arrays.copyOfRange(written, preface, written.length));
        }
    }

    static PeerEventLoop loopOf(EmbeddedConnection connection) {
        return new PeerEventLoop(connection.channel().eventLoop(), Duration.ZERO);
    }

    @Override
    public long maxAllocatedBytes(int inputBytes) {
        return (512 << 10) + 500L * inputBytes;
    }

    @Override
    public int inputsPerRound() {
        return 500;
    }

    /// Sends each message back.
    private static final class Listener implements StreamListener {
        private final PeerStream stream;
        private int messages;
        private int ends;

        Listener(PeerStream stream) {
            this.stream = stream;
        }

        @Override
        public void onMessage(byte[] message) {
            messages++;
            // A message after the end makes the count wrong.
            ends += ends;
            stream.send(OutboundMessage.of(message));
        }

        @Override
        public void onCompleted() {
            ends++;
            stream.complete();
        }

        @Override
        public void onFailure(StreamException failure) {
            ends++;
        }
    }
}
