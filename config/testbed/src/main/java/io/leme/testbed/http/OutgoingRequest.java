package io.leme.testbed.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;

/// A request before it is encoded. It can be sent many times.
///
/// @param path with the query
/// @param body empty for none; not copied
/// @param complete false if the request never ends; then only the first half of the body is sent,
///   unless it begins a stream of gRPC
@SuppressWarnings("ArrayRecordComponent")
public record OutgoingRequest(
        HttpMethod method,
        String path,
        byte[] body,
        String contentType,
        String accept,
        boolean complete) {
    public static final String PROTOBUF = "application/vnd.kubernetes.protobuf";
    public static final String TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io";

    static final String GRPC = "application/grpc";

    private static final String CONTENT_TYPE = "application/json";
    private static final String PROTOBUF_OR_JSON = PROTOBUF + "," + CONTENT_TYPE;
    private static final byte[] NO_BODY = {};

    public static OutgoingRequest of(HttpMethod method, String path) {
        return of(method, path, NO_BODY);
    }

    public static OutgoingRequest of(HttpMethod method, String path, byte[] json) {
        return new OutgoingRequest(method, path, json, CONTENT_TYPE, CONTENT_TYPE, true);
    }

    public static OutgoingRequest get(String path) {
        return of(HttpMethod.GET, path);
    }

    public static OutgoingRequest delete(String path) {
        return of(HttpMethod.DELETE, path);
    }

    public static OutgoingRequest post(String path, String json) {
        return of(HttpMethod.POST, path, json.getBytes(UTF_8));
    }

    public static OutgoingRequest patch(String path, String mediaType, byte[] patch) {
        return new OutgoingRequest(HttpMethod.PATCH, path, patch, mediaType, CONTENT_TYPE, true);
    }

    public static OutgoingRequest mergePatch(String path, String patch) {
        return patch(path, "application/merge-patch+json", patch.getBytes(UTF_8));
    }

    /// A request of client-go for a built-in kind: the response is in protobuf.
    ///
    /// @param body in protobuf; empty for none
    public static OutgoingRequest protobuf(HttpMethod method, String path, byte[] body) {
        return new OutgoingRequest(method, path, body, PROTOBUF, PROTOBUF_OR_JSON, true);
    }

    /// A strategic merge patch whose response is in protobuf.
    public static OutgoingRequest strategicPatch(String path, byte[] patch) {
        String type = "application/strategic-merge-patch+json";
        return new OutgoingRequest(HttpMethod.PATCH, path, patch, type, PROTOBUF_OR_JSON, true);
    }

    public static OutgoingRequest protobufGet(String path) {
        return protobuf(HttpMethod.GET, path, NO_BODY);
    }

    public OutgoingRequest accepting(String mediaType) {
        return new OutgoingRequest(method, path, body, contentType, mediaType, complete);
    }

    /// With more parameters.
    public OutgoingRequest withQuery(String query) {
        String longer = path + (path.contains("?") ? "&" : "?") + query;
        return new OutgoingRequest(method, longer, body, contentType, accept, complete);
    }

    public OutgoingRequest stoppingHalfway() {
        return new OutgoingRequest(method, path, body, contentType, accept, false);
    }

    boolean prefersProtobuf() {
        return accept.startsWith(PROTOBUF);
    }

    /// Writes it to a channel that takes the messages of HTTP/1.1.
    void writeTo(Channel channel, ApiEndpoint server) {
        var head = new DefaultHttpRequest(HttpVersion.HTTP_1_1, method, server.path(path));
        var fields = head.headers().set("host", server.url().getRawAuthority());
        fields.set("accept", accept).set("user-agent", "leme-bench");
        server.headers().forEach(fields::set);
        boolean grpc = contentType.equals(GRPC);
        if (grpc) {
            fields.set("content-type", contentType).set("te", "trailers");
        } else if (body.length > 0) {
            fields.set("content-type", contentType).setInt("content-length", body.length);
        }
        ByteBuf sent = Unpooled.wrappedBuffer(body, 0, body.length / (complete || grpc ? 1 : 2));
        if (complete) {
            var whole =
                    new DefaultFullHttpRequest(
                            head.protocolVersion(),
                            method,
                            head.uri(),
                            sent,
                            fields,
                            EmptyHttpHeaders.INSTANCE);
            var _ = channel.writeAndFlush(whole);
        } else {
            var _ = channel.write(head);
            var _ = channel.writeAndFlush(new DefaultHttpContent(sent));
        }
    }
}
