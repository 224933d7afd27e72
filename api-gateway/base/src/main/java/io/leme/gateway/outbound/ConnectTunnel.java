package io.leme.gateway.outbound;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Asks for a tunnel with HTTP CONNECT, and then leaves the pipeline. Unlike Netty's handler it
/// ignores all fields of the response, because Go's servers announce a body that never comes.
final class ConnectTunnel extends ByteToMessageDecoder {
    private static final int MAX_HEADER_BYTES = 16 << 10;
    private static final Pattern END_OF_HEADER = Pattern.compile("\n\r?\n");
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] (\\d{3}\\b[ -~]{0,200})");

    private final String target;
    private final CompletableFuture<Channel> opened;

    ConnectTunnel(String target, CompletableFuture<Channel> opened) {
        this.target = target;
        this.opened = opened;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        String request = "CONNECT " + target + " HTTP/1.1\r\nHost: " + target + "\r\n\r\n";
        var _ = context.writeAndFlush(ByteBufUtil.writeAscii(context.alloc(), request));
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out)
            throws IOException {
        int length = Math.min(in.readableBytes(), MAX_HEADER_BYTES);
        String header = in.toString(in.readerIndex(), length, StandardCharsets.ISO_8859_1);
        Matcher end = END_OF_HEADER.matcher(header);
        boolean complete = end.find();
        if (!complete && length < MAX_HEADER_BYTES) {
            return;
        }
        Matcher status = STATUS.matcher(header);
        if (!complete || !status.lookingAt()) {
            throw new IOException("malformed HTTP response");
        }
        if (!status.group(1).startsWith("200")) {
            throw new IOException("proxy error, code " + status.group(1));
        }
        in.skipBytes(end.end());
        opened.complete(context.channel());
        context.pipeline().remove(this);
    }

    @Override
    protected void decodeLast(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        opened.completeExceptionally(new EOFException("EOF"));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        opened.completeExceptionally(cause);
        var _ = context.close();
    }
}
