package io.leme.testbed.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;

/// How a request has ended.
///
/// @param status 0 if there is no complete response
/// @param body the beginning that was kept; on the heap, so it needs no release
/// @param bytes of the whole body
/// @param failure why there is no complete response
public record ApiResponse(int status, ByteBuf body, long bytes, Optional<Throwable> failure) {
    private static final ObjectMapper JSON = new ObjectMapper();

    public static ApiResponse none(Throwable cause, long receivedBytes) {
        return new ApiResponse(0, Unpooled.EMPTY_BUFFER, receivedBytes, Optional.of(cause));
    }

    public boolean succeeded() {
        return status / 100 == 2;
    }

    /// @throws IOException if the status code is none of `codes`, or there is no response
    public ApiResponse expect(int... codes) throws IOException {
        if (Arrays.stream(codes).noneMatch(code -> code == status)) {
            throw new IOException(toString(), failure.orElse(null));
        }
        return this;
    }

    public String text() {
        return body.toString(UTF_8);
    }

    /// A missing node if the body is empty.
    public JsonNode json() throws IOException {
        return JSON.readTree(text());
    }

    /// The object of a body in protobuf.
    public ObjectHead head() {
        return ObjectHead.ofProtobuf("", body);
    }

    /// The list of a body in protobuf.
    public ObjectHead.ListPage page() {
        return ObjectHead.ofProtobufList(body);
    }

    /// The status code and the printable characters of the beginning, or the failure.
    @Override
    public String toString() {
        int length = Math.min(ApiCaller.EXCERPT_BYTES, body.readableBytes());
        String excerpt = body.toString(0, length, ISO_8859_1).replaceAll("[^ -~]+", " ").strip();
        return failure.map(cause -> "no response: " + cause)
                .orElse("status " + status + ": " + excerpt);
    }
}
