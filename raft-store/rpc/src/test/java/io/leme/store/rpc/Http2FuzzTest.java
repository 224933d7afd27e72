package io.leme.store.rpc;

import static io.leme.store.net.Http2Frames.END_HEADERS;
import static io.leme.store.net.Http2Frames.END_STREAM;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.StreamObserver;
import io.leme.fixtures.fuzz.FuzzInputs;
import io.leme.fixtures.fuzz.FuzzTarget;
import io.leme.store.net.Http2Frames;
import io.leme.store.net.Http2Responses;
import io.leme.store.rpc.call.MalformedRequests;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.PutResponse;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.util.Arrays;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/// The same frames go to a port with the fast path and to one where gRPC serves all calls. Both
/// must give the same responses.
class Http2FuzzTest implements FuzzTarget {
    private static final String PUT = "/etcdserverpb.KV/Put";

    /// It warns of each invalid frame, and a member does not log that either.
    private static final Logger GRPC_LOG = Logger.getLogger("io.grpc.netty");

    private final EmbeddedGrpcPort fast;
    private final EmbeddedGrpcPort usual;

    Http2FuzzTest() throws Exception {
        GRPC_LOG.setLevel(Level.SEVERE);
        ServerServiceDefinition service = MalformedRequests.guarded(new EchoingPut().bindService());
        fast = new EmbeddedGrpcPort(service, true);
        usual = new EmbeddedGrpcPort(service, false);
    }

    @Override
    public List<byte[]> seeds() {
        byte[] small = put(10);
        return Stream.of(
                        new Http2Frames()
                                .call(1, PUT, "token-bin", "AAAA")
                                .data(1, END_STREAM, small),
                        new Http2Frames()
                                .call(1, PUT)
                                .call(3, PUT)
                                .splitData(3, END_STREAM, put(100))
                                .data(1, 0, small)
                                .data(1, END_STREAM),
                        new Http2Frames()
                                .call(1, PUT)
                                .data(1, 0, small)
                                .headers(1, END_STREAM | END_HEADERS, "a", "b"),
                        new Http2Frames()
                                .call(1, PUT, "grpc-encoding", "identity")
                                .splitData(1, END_STREAM, small),
                        new Http2Frames()
                                .call(1, PUT)
                                .data(1, END_STREAM, small)
                                .call(3, PUT)
                                .data(3, 0, Arrays.copyOf(small, 9))
                                .controls(3)
                                .call(5, PUT)
                                .data(5, END_STREAM, small),
                        new Http2Frames()
                                .headers(1, 0, ":method", "POST", ":scheme", "http")
                                .frame(
                                        Http2FrameTypes.CONTINUATION,
                                        END_HEADERS,
                                        1,
                                        Http2Frames.block(
                                                ":path",
                                                "/v3/watch",
                                                "authorization",
                                                "a",
                                                "origin",
                                                "b"))
                                .splitData(
                                        1, END_STREAM, FuzzInputs.bytes("{\"create_request\":{}}")))
                .map(Http2Frames::toArray)
                .toList();
    }

    private static byte[] put(int valueBytes) {
        return Http2Frames.message(
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("key"))
                        .setValue(ByteString.copyFromUtf8("v".repeat(valueBytes)))
                        .build()
                        .toByteArray());
    }

    @Override
    public boolean accepts(byte[] input) throws Exception {
        Http2Responses actual = fast.exchange(input, FuzzInputs.pieceBytes(input));
        Http2Responses expected = usual.exchange(input, FuzzInputs.pieceBytes(input));
        // An error drops the responses that are not sent yet, and which these are may differ.
        if (actual.hasErrors() || expected.hasErrors()) {
            return false;
        }
        assertThat(actual.ended).isEqualTo(expected.ended);
        return !actual.ended.isEmpty();
    }

    @Override
    public long maxAllocatedBytes(int inputBytes) {
        return (2 << 20) + 1000L * inputBytes;
    }

    @Override
    public int inputsPerRound() {
        return 300;
    }

    /// Responds with the bytes of the request as it was parsed.
    private static final class EchoingPut extends KVGrpc.KVImplBase {
        @Override
        public void put(PutRequest request, StreamObserver<PutResponse> caller) {
            caller.onNext(
                    PutResponse.newBuilder()
                            .setPrevKv(KeyValue.newBuilder().setValue(request.toByteString()))
                            .build());
            caller.onCompleted();
        }
    }
}
