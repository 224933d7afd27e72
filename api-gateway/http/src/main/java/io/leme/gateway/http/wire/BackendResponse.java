package io.leme.gateway.http.wire;

import io.leme.gateway.http.DuplexStream;
import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.Reply;
import io.leme.machinery.stream.ChunkInputStream;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.DecoderResultProvider;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The response of a backend, whose body is still to be read.
public final class BackendResponse {
    private static final int MAX_HEADER_BYTES = 64 * 1024;
    private static final int MAX_INTERIM_RESPONSES = 5;
    private static final int MAX_ERROR_BYTES = 50_000;

    private final HttpResponse header;
    private final DuplexStream connection;
    private final FrameReader parts;
    private boolean ended;

    private BackendResponse(HttpResponse header, DuplexStream connection, FrameReader parts) {
        this.header = header;
        this.connection = connection;
        this.parts = parts;
    }

    /// Skips interim responses, such as `103 Early Hints`.
    static BackendResponse read(DuplexStream connection) throws IOException {
        for (int i = 0; i <= MAX_INTERIM_RESPONSES; i++) {
            // The decoder gets the header alone, so that it takes nothing that follows an upgrade.
            var bytes = new ByteArrayInputStream(readHeader(connection.in()));
            var parts =
                    new FrameReader(
                            new SequenceInputStream(bytes, connection.in()),
                            new HttpResponseDecoder(
                                    new HttpDecoderConfig().setMaxHeaderSize(MAX_HEADER_BYTES)));
            if (!(valid(parts.next()) instanceof HttpResponse header)) {
                throw new IOException("the response is not HTTP");
            }
            var response = new BackendResponse(header, connection, parts);
            if (response.isUpgrade() || response.code() >= 200) {
                return response;
            }
        }
        throw new IOException("too many interim responses");
    }

    private static byte[] readHeader(InputStream in) throws IOException {
        var header = new ByteArrayOutputStream();
        int lineEnds = 0;
        while (lineEnds < 2) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException("the connection was closed without a response");
            }
            if (header.size() == MAX_HEADER_BYTES) {
                throw new IOException("the header of the response is too large");
            }
            header.write(next);
            if (next != '\r') {
                lineEnds = next == '\n' ? lineEnds + 1 : 0;
            }
        }
        return header.toByteArray();
    }

    private static @Nullable Object valid(@Nullable Object part) throws IOException {
        if (part instanceof DecoderResultProvider decoded && decoded.decoderResult().isFailure()) {
            throw new IOException("the response is not valid", decoded.decoderResult().cause());
        }
        return part;
    }

    public int code() {
        return header.status().code();
    }

    public boolean isUpgrade() {
        return code() == Reply.SWITCHING_PROTOCOLS;
    }

    public List<HttpField> fields() {
        return header.headers().entries().stream()
                .map(each -> new HttpField(each.getKey(), each.getValue()))
                .toList();
    }

    /// The first value of a header field; empty if absent.
    public String field(String name) {
        return header.headers().get(name, "");
    }

    /// After an upgrade, the new protocol's bytes.
    public DuplexStream connection() {
        return connection;
    }

    /// Any thread may close the body, and with it the connection.
    public InputStream body() {
        return new ChunkInputStream() {
            @Override
            protected byte @Nullable [] nextChunk() throws IOException {
                if (ended) {
                    return null;
                }
                if (!(valid(parts.next()) instanceof HttpContent part)) {
                    throw new EOFException(
                            "the connection was closed before the end of the response");
                }
                ended = part instanceof LastHttpContent;
                return ByteBufUtil.getBytes(part.content());
            }

            @Override
            public void close() {
                connection.close();
            }
        };
    }

    /// Reads the start of the body, and closes the connection.
    public String errorText() throws IOException {
        try (InputStream body = body()) {
            return new String(body.readNBytes(MAX_ERROR_BYTES), StandardCharsets.UTF_8);
        }
    }
}
