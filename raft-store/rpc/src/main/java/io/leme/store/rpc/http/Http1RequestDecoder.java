package io.leme.store.rpc.http;

import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.rpc.limit.ConnectionAccount;
import io.leme.store.rpc.limit.ConnectionLimit;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.util.AsciiString;
import io.netty.util.ReferenceCountUtil;
import java.util.List;

/// Netty's decoder with etcd's limits for the request line and the headers, which it counts in the
/// account of the connection while they arrive. Without memory for them the request is invalid, and
/// nothing after it is decoded.
final class Http1RequestDecoder extends HttpRequestDecoder {
    /// The heap of a header field beside its text.
    private static final int FIELD_BYTES = 128;

    private final ConnectionAccount account;
    private long headBytes;
    private boolean refused;

    Http1RequestDecoder(ConnectionAccount account) {
        super(
                new HttpDecoderConfig()
                        .setMaxInitialLineLength(ConnectionLimit.MAX_HEADER_BYTES)
                        .setMaxHeaderSize(ConnectionLimit.MAX_HEADER_BYTES));
        this.account = account;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf input, List<Object> output)
            throws Exception {
        if (refused) {
            input.skipBytes(input.readableBytes());
            return;
        }

        int before = input.readableBytes();
        super.decode(context, input, output);
        // Each byte is in the buffer of the parser, and in a string.
        headBytes += 2L * (before - input.readableBytes());
        if (output.isEmpty()) {
            hold(headBytes + input.readableBytes(), output);
            return;
        }
        if (output.getFirst() instanceof HttpRequest) {
            hold(headBytes, output);
        }
        headBytes = 0;
    }

    @Override
    protected AsciiString splitHeaderName(byte[] line, int start, int length) {
        headBytes += FIELD_BYTES;
        return super.splitHeaderName(line, start, length);
    }

    private void hold(long bytes, List<Object> output) {
        if (!account.tryHoldHeaders(bytes)) {
            refused = true;
            HttpMessage invalid = createInvalidMessage();
            invalid.setDecoderResult(
                    DecoderResult.failure(new StoreErrorException(StoreError.TOO_MANY_STREAMS)));
            output.forEach(ReferenceCountUtil::release);
            output.clear();
            output.add(invalid);
        }
    }

    /// About the heap that the line and the headers of a request take.
    static long bytes(HttpRequest head) {
        long bytes = head.uri().length();
        for (var fields = head.headers().iteratorCharSequence(); fields.hasNext(); ) {
            var field = fields.next();
            bytes += FIELD_BYTES + field.getKey().length() + field.getValue().length();
        }
        return bytes;
    }
}
