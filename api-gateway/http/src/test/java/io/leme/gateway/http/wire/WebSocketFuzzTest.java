package io.leme.gateway.http.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.fuzz.FuzzInputs;
import io.leme.fixtures.fuzz.FuzzTarget;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.CodecException;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameEncoder;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/// The messages of a client begin with all that Netty's decoder reads. There may be more, because
/// that decoder waits for whole frames, and refuses lengths that have more bytes than they need.
class WebSocketFuzzTest implements FuzzTarget {
    @Override
    public List<byte[]> seeds() throws IOException {
        var bytes = new ByteArrayOutputStream();
        var client = new FrameWriter(bytes, new WebSocket13FrameEncoder(() -> 0x01020304));
        client.write(new TextWebSocketFrame(false, 0, "first"));
        client.write(new PingWebSocketFrame(Unpooled.copiedBuffer("ping", UTF_8)));
        client.write(new ContinuationWebSocketFrame(true, 0, "second"));
        client.write(new PongWebSocketFrame());
        client.write(new BinaryWebSocketFrame());
        byte[] small = bytes.toByteArray();
        client.write(new BinaryWebSocketFrame(Unpooled.wrappedBuffer(new byte[130])));
        client.write(new CloseWebSocketFrame(1000, "end"));
        return List.of(small, bytes.toByteArray());
    }

    @Override
    public boolean accepts(byte[] input) {
        var connection = new WebSocketConnection(new RecordedPeer(FuzzInputs.inPieces(input)));
        var read = new ByteArrayOutputStream();
        boolean accepted = true;
        try {
            for (InputStream next = connection.receive();
                    next != null;
                    next = connection.receive()) {
                read.write('|');
                byte[] buffer = new byte[50];
                for (int count = next.read(buffer); count >= 0; count = next.read(buffer)) {
                    read.write(buffer, 0, count);
                }
            }
        } catch (IOException refused) {
            accepted = false;
        }
        assertThat(read.toString(ISO_8859_1)).startsWith(byNetty(input));
        return accepted;
    }

    private static String byNetty(byte[] input) {
        EmbeddedChannel decoder =
                FrameWriter.onHeap(new WebSocket13FrameDecoder(true, false, input.length));
        try {
            decoder.writeInbound(Unpooled.wrappedBuffer(input));
        } catch (CodecException invalid) {
            // The frames before it count.
        }
        decoder.releaseOutbound();
        var text = new StringBuilder();
        while (decoder.inboundMessages().poll() instanceof WebSocketFrame frame) {
            switch (frame) {
                case TextWebSocketFrame _, BinaryWebSocketFrame _ ->
                        text.append('|').append(frame.content().toString(ISO_8859_1));
                case ContinuationWebSocketFrame _ ->
                        text.append(frame.content().toString(ISO_8859_1));
                default -> {}
            }
        }
        return text.toString();
    }

    @Override
    public long maxAllocatedBytes(int inputBytes) {
        return (256 << 10) + 500L * inputBytes;
    }
}
