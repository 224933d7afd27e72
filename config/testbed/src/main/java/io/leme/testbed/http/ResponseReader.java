package io.leme.testbed.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Collects the beginning of one response, and reports its end once.
///
/// Threads: the event loop of its connection.
sealed class ResponseReader permits WatchReader, StoreWatchReader {
    private final int keptBytes;
    private final Consumer<ApiResponse> ended;
    private final List<byte[]> kept = new ArrayList<>(1);
    private int status;
    private long bytes;
    private boolean hasEnded;

    ResponseReader(int keptBytes, Consumer<ApiResponse> ended) {
        this.keptBytes = keptBytes;
        this.ended = ended;
    }

    /// @param channel the socket with HTTP/1.1, else the stream
    void sentOn(Channel channel) {}

    /// @param fields the trailers, or the headers of a response without a body
    void endsWith(HttpHeaders fields) {}

    final void began(int code) {
        status = code;
    }

    /// @param piece of the body, which is valid only during the call
    void read(ByteBuf piece) {
        int length = (int) Math.min(keptBytes - bytes, piece.readableBytes());
        if (length > 0) {
            kept.add(ByteBufUtil.getBytes(piece, piece.readerIndex(), length));
        }
        bytes += piece.readableBytes();
    }

    final void completed() {
        ByteBuf body = Unpooled.wrappedBuffer(kept.toArray(byte[][]::new));
        end(new ApiResponse(status, body, bytes, Optional.empty()));
    }

    final void failed(Throwable cause) {
        end(ApiResponse.none(cause, bytes));
    }

    void end(ApiResponse response) {
        if (!hasEnded) {
            hasEnded = true;
            ended.accept(response);
        }
    }

    final int status() {
        return status;
    }

    final boolean hasEnded() {
        return hasEnded;
    }
}
