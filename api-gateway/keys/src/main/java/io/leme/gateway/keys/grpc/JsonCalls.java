package io.leme.gateway.keys.grpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.leme.common.etcdjson.EtcdJson;
import io.leme.common.etcdjson.GatewayPaths;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.GrpcProtocol;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.Message;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.keys.space.CrossSite;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.meta.status.ApiException;
import io.leme.wire.rpc.KVGrpc;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// etcd's JSON API. Each request becomes the gRPC call that it stands for, so rights, limits and
/// errors are those of that call.
public record JsonCalls(Handler grpc) implements Handler {
    /// A response is in memory as a frame, as a message, and twice as text.
    private static final int COPIES = 6;

    /// A smaller response needs no reservation, because every request has some memory.
    private static final int SMALL_BYTES = 8 * 1024;

    public static boolean isFor(Request request) {
        return GatewayPaths.isGatewayPath(request.path());
    }

    @Override
    public Reply handle(Exchange exchange) {
        Request request = exchange.request();
        Optional<MethodDescriptor<?, ?>> method = GatewayPaths.method(request.path());
        if (method.isEmpty()) {
            return error(Status.NOT_FOUND.withDescription("Not Found"));
        }
        if (!request.method().equals("POST")) {
            return error(Status.UNIMPLEMENTED.withDescription("Method Not Allowed"));
        }
        if (CrossSite.isUnasked(request)) {
            return error(Status.PERMISSION_DENIED.withDescription(CrossSite.REFUSAL));
        }
        try {
            return call(method.get(), request);
        } catch (ApiException failure) {
            return error(status(GrpcReplies.trailers(GrpcReplies.etcd(failure))));
        }
    }

    private Reply call(MethodDescriptor<?, ?> method, Request request) {
        Request call =
                request.forPath("/" + method.getFullMethodName(), JsonFrames.of(method, request));
        Reply reply = grpc.handle(new Exchange(call));
        return reply instanceof Reply.Stream stream
                ? new Reply.Stream(
                        Reply.OK,
                        stream.source().pendingReply().isPresent()
                                ? List.of()
                                : List.of(new HttpField("content-type", "application/json")),
                        new Lines(method, stream.source()))
                : whole(method, (Reply.Full) reply);
    }

    /// As in etcd, a failure before the first response of a stream decides the HTTP status.
    private static Reply.Full whole(MethodDescriptor<?, ?> method, Reply.Full reply) {
        Status status = status(reply.fields());
        if (!status.isOk()) {
            return method.getType().serverSendsOneMessage()
                    ? error(status)
                    : json(status, EtcdJson.streamError(status));
        }
        try {
            reserve(reply.body().length);
        } catch (ApiException refused) {
            // A client would repeat a call that is refused.
            if (!method.equals(KVGrpc.getRangeMethod())) {
                return error(
                        status(
                                GrpcReplies.trailers(
                                        KeyErrors.appliedBut("its response is too large"))));
            }
            throw refused;
        }
        return json(status, texts(method, reply.body(), EtcdJson::response).getFirst());
    }

    private static void reserve(int frameBytes) {
        if (frameBytes > SMALL_BYTES) {
            RequestMemory.requireWorkspace((long) COPIES * frameBytes);
        }
    }

    private static List<String> texts(
            MethodDescriptor<?, ?> method, byte[] frames, Function<Object, String> format) {
        List<String> texts = new ArrayList<>();
        int offset = 0;
        while (offset < frames.length) {
            int length = GrpcFrames.length(frames, offset, GrpcFrames.LARGE);
            offset += GrpcFrames.PREFIX_BYTES;
            texts.add(
                    format.apply(
                            method.parseResponse(
                                    new ByteArrayInputStream(frames, offset, length))));
            offset += length;
        }
        return texts;
    }

    private static Status status(List<HttpField> fields) {
        Status status = Status.OK;
        for (HttpField field : fields) {
            if (field.name().equals(GrpcProtocol.STATUS)) {
                status = Status.fromCodeValue(Integer.parseInt(field.value()));
            } else if (field.name().equals(GrpcProtocol.MESSAGE)) {
                String escaped = field.value().replace("+", "%2B");
                status = status.withDescription(URLDecoder.decode(escaped, UTF_8));
            }
        }
        return status;
    }

    private static Reply.Full error(Status status) {
        return json(status, EtcdJson.error(status));
    }

    private static Reply.Full json(Status status, String text) {
        return Reply.json(EtcdJson.httpStatus(status).code(), text.getBytes(UTF_8))
                .with("x-content-type-options", "nosniff");
    }

    /// The responses of a stream as lines. As in etcd, each is a chunk of its own, because clients
    /// such as etcd3gw parse chunks.
    private record Lines(MethodDescriptor<?, ?> method, Reply.Source frames)
            implements Reply.Source {
        @Override
        public void writeTo(Reply.Sink sink) throws InterruptedException {
            frames.writeTo(parts -> write(parts, sink));
            Status status = status(frames.trailers());
            if (!status.isOk()) {
                boolean _ = sink.writeChunk(line(EtcdJson.streamError(status)));
            }
        }

        /// @param parts of whole messages; none to wait until the client has read the last ones
        private boolean write(List<Message> parts, Reply.Sink sink) throws InterruptedException {
            if (parts.isEmpty()) {
                return sink.write(parts);
            }
            reserve(Message.size(parts));
            var joined = new ByteArrayOutputStream();
            for (Message part : parts) {
                List.of(part.head(), part.body(), part.tail()).forEach(joined::writeBytes);
            }
            for (String text : texts(method, joined.toByteArray(), EtcdJson::streamResult)) {
                if (!sink.writeChunk(line(text))) {
                    return false;
                }
            }
            return true;
        }

        private static byte[] line(String text) {
            return (text + "\n").getBytes(UTF_8);
        }

        @Override
        public Optional<Supplier<Reply.Full>> pendingReply() {
            return frames.pendingReply().map(reply -> () -> whole(method, reply.get()));
        }

        @Override
        public void stop() {
            frames.stop();
        }
    }
}
