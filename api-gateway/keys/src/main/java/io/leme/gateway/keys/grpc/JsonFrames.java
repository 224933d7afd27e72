package io.leme.gateway.keys.grpc;

import com.google.protobuf.MessageLite;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.MethodDescriptor;
import io.leme.common.etcdjson.EtcdJson;
import io.leme.gateway.http.BodyStream;
import io.leme.gateway.http.Request;
import io.leme.machinery.codec.TreeCost;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.meta.status.ApiErrors;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The body of a request of etcd's JSON API as that of a gRPC call. A single message is read when
/// the call asks for it, which it does with a large one only for a caller who is known.
///
/// Threads: one at a time.
final class JsonFrames implements BodyStream {
    private final MethodDescriptor<?, ?> method;
    private final BodyStream json;
    private byte @Nullable [] streamed;

    private JsonFrames(MethodDescriptor<?, ?> method, BodyStream json) {
        this.method = method;
        this.json = json;
    }

    /// The messages of a stream are read at once, because an invalid one decides the HTTP status.
    static JsonFrames of(MethodDescriptor<?, ?> method, Request request) {
        var frames = new JsonFrames(method, (BodyStream) request.body());
        if (!method.getType().clientSendsOneMessage()) {
            frames.streamed = frames.get(GrpcFrames.SMALL);
        }
        return frames;
    }

    @Override
    public byte[] get() {
        return get(GrpcFrames.LARGE);
    }

    @Override
    public byte[] get(int maxBytes) {
        byte[] text = json.get(maxBytes);
        // Charges twice, because Jackson and protobuf each build a tree of the JSON.
        RequestMemory.charge(2 * (TreeCost.ofText(text.length) + TreeCost.ofRequestJson(text)));
        List<?> requests;
        try {
            requests = EtcdJson.requests(method, UnsafeByteOperations.unsafeWrap(text));
        } catch (IOException invalid) {
            throw ApiErrors.badRequest(String.valueOf(invalid.getMessage()));
        }
        var frames = new ByteArrayOutputStream();
        requests.stream()
                .limit(method.getType().clientSendsOneMessage() ? 1 : requests.size())
                .forEach(each -> frames.writeBytes(GrpcFrames.framed((MessageLite) each)));
        return frames.toByteArray();
    }

    @Override
    public byte @Nullable [] nextPart() {
        byte[] part = streamed;
        streamed = null;
        return part;
    }
}
