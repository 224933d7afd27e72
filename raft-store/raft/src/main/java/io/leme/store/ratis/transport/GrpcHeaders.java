package io.leme.store.ratis.transport;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.store.consensus.Lineage;
import io.leme.store.error.GrpcCode;
import io.leme.store.ratis.config.RatisSettings.Address;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.AsciiString;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Optional;

/// The headers and trailers of a gRPC call.
final class GrpcHeaders {
    private static final AsciiString CONTENT_TYPE = AsciiString.cached("application/grpc");
    private static final AsciiString STATUS = AsciiString.cached("grpc-status");
    private static final AsciiString DESCRIPTION = AsciiString.cached("grpc-message");

    /// Member id of the caller, in hexadecimal digits.
    private static final AsciiString CALLER = AsciiString.cached("leme-member");

    /// See [PeerStream#origin].
    static final AsciiString ORIGIN = AsciiString.cached("leme-origin");

    /// Keeps trailers below gRPC's limit of 8 KB, also if every character is escaped.
    private static final int MAX_DESCRIPTION_CHARACTERS = 500;

    /// See [PeerStream#lineage].
    static final AsciiString LINEAGE = AsciiString.cached("leme-lineage");

    private GrpcHeaders() {}

    static Http2Headers request(String method, Address target, boolean secure, long caller) {
        return new DefaultHttp2Headers()
                .method("POST")
                .scheme(secure ? "https" : "http")
                .path(method)
                .authority(target.toString())
                .add(HttpHeaderNames.CONTENT_TYPE, CONTENT_TYPE)
                .add(HttpHeaderNames.TE, HttpHeaderValues.TRAILERS)
                .add(CALLER, Long.toHexString(caller));
    }

    static Optional<String> caller(Http2Headers request) {
        return Optional.ofNullable(request.get(CALLER)).map(CharSequence::toString);
    }

    static Optional<String> origin(Http2Headers request) {
        return Optional.ofNullable(request.get(ORIGIN)).map(CharSequence::toString);
    }

    static Optional<Lineage> lineage(Http2Headers request) {
        return Optional.ofNullable(request.get(LINEAGE))
                .flatMap(text -> Lineage.parse(text.toString()));
    }

    static Http2Headers response() {
        return new DefaultHttp2Headers()
                .status("200")
                .add(HttpHeaderNames.CONTENT_TYPE, CONTENT_TYPE);
    }

    static Http2Headers withStatus(Http2Headers trailers, GrpcCode status, String description) {
        String text =
                description.substring(
                        0, Math.min(description.length(), MAX_DESCRIPTION_CHARACTERS));
        return trailers.addInt(STATUS, status.number())
                .add(DESCRIPTION, URLEncoder.encode(text, UTF_8).replace("+", "%20"));
    }

    /// Empty if the call has succeeded.
    static Optional<StreamException> failure(Http2Headers trailers) {
        GrpcCode status = GrpcCode.of(trailers.getInt(STATUS, -1));
        return status == GrpcCode.OK
                ? Optional.empty()
                : Optional.of(new StreamException(status, description(trailers)));
    }

    private static String description(Http2Headers trailers) {
        String escaped = trailers.get(DESCRIPTION, "no description").toString();
        try {
            return URLDecoder.decode(escaped.replace("+", "%2B"), UTF_8);
        } catch (IllegalArgumentException malformed) {
            return escaped;
        }
    }
}
