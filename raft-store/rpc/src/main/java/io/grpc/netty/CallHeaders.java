package io.grpc.netty;

import io.grpc.InternalStatus;
import io.grpc.Metadata;
import io.grpc.Status;
import io.netty.handler.codec.http2.Http2Headers;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Converts the headers of a call between HTTP/2 and gRPC, for calls that are served without gRPC's
/// transport.
@NullMarked
public final class CallHeaders {
    private static final int FIELD_BYTES = 32;

    private CallHeaders() {}

    /// The metadata of a request. Shares the bytes of `headers`.
    public static Metadata metadata(Http2Headers headers) {
        return Utils.convertHeaders(headers);
    }

    /// The size of the headers of a request, as HTTP/2 counts it. Allocates nothing.
    public static int sizeBytes(Http2Headers headers) {
        int bytes =
                FIELD_BYTES * headers.size()
                        + length(headers.path())
                        + length(headers.authority())
                        + length(headers.method())
                        + length(headers.scheme())
                        + length(headers.get(Utils.TE_HEADER));
        for (byte[] text :
                ((GrpcHttp2HeadersUtils.GrpcHttp2InboundHeaders) headers).namesAndValues()) {
            bytes += text == null ? 0 : text.length;
        }
        return bytes;
    }

    private static int length(@Nullable CharSequence text) {
        return text == null ? 0 : text.length();
    }

    /// The headers of a response without a message.
    public static Http2Headers trailersOnly(Status status, Metadata trailers) {
        trailers.discardAll(InternalStatus.CODE_KEY);
        trailers.discardAll(InternalStatus.MESSAGE_KEY);
        trailers.put(InternalStatus.CODE_KEY, status);
        String description = status.getDescription();
        if (description != null) {
            trailers.put(InternalStatus.MESSAGE_KEY, description);
        }
        return Utils.convertServerHeaders(trailers);
    }
}
