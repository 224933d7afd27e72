package io.leme.gateway.http.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.http.DuplexStream;
import io.leme.gateway.http.wire.SpdyConnection;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameEncoder;
import io.netty.handler.codec.spdy.DefaultSpdyDataFrame;
import io.netty.handler.codec.spdy.DefaultSpdySynStreamFrame;
import io.netty.handler.codec.spdy.SpdyFrameCodec;
import io.netty.handler.codec.spdy.SpdyVersion;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What sessions hold of the frames that a client sends.
@Timeout(60)
class SessionBuffersTest {
    private final ByteArrayOutputStream answered = new ByteArrayOutputStream();

    private record Client(InputStream in, OutputStream out) implements DuplexStream {
        @Override
        public void close() {}
    }

    private DuplexStream client(byte[] sent) {
        return new Client(new ByteArrayInputStream(sent), answered);
    }

    private static byte[] encoded(ChannelHandler encoder, Object... frames) {
        var channel = new EmbeddedChannel(encoder);
        channel.writeOutbound(frames);
        var bytes = new ByteArrayOutputStream();
        for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
            bytes.writeBytes(ByteBufUtil.getBytes(part));
            part.release();
        }
        return bytes.toByteArray();
    }

    private static byte[] masked(Object... frames) {
        return encoded(new WebSocket13FrameEncoder(true), frames);
    }

    private static ByteBuf bytes(String text) {
        return Unpooled.copiedBuffer(text, StandardCharsets.ISO_8859_1);
    }

    @Test
    void aMessageIsPassedOnBeforeItIsComplete() {
        byte[] whole = masked(new BinaryWebSocketFrame(bytes("\0" + "x".repeat(100_000))));
        var socket = new ChannelSocket(client(Arrays.copyOf(whole, 18)), false);
        InputStream stdin = socket.in(0);

        assertThatThrownBy(socket::receive).isInstanceOf(EOFException.class);

        assertThat(stdin).hasContent("xxx");
    }

    @Test
    void aPingMayComeBetweenTheFragmentsOfAMessage() throws IOException {
        byte[] sent =
                masked(
                        new BinaryWebSocketFrame(false, 0, bytes("")),
                        new ContinuationWebSocketFrame(false, 0, bytes("\0a")),
                        new PingWebSocketFrame(bytes("p")),
                        new ContinuationWebSocketFrame(true, 0, bytes("b".repeat(200))),
                        new BinaryWebSocketFrame(bytes("\7of another channel")),
                        new BinaryWebSocketFrame(bytes("")),
                        new BinaryWebSocketFrame(bytes("\0c")),
                        new CloseWebSocketFrame(),
                        new BinaryWebSocketFrame(bytes("\0too late")));
        var socket = new ChannelSocket(client(sent), false);
        InputStream stdin = socket.in(0);

        socket.receive();

        assertThat(stdin).hasContent("a" + "b".repeat(200) + "c");
        assertThat(answered.toByteArray()).containsExactly(0x8A, 1, 'p');
    }

    @Test
    void eachMessageInBase64HasItsOwnPadding() throws IOException {
        byte[] sent = masked(new TextWebSocketFrame("0YQ=="), new TextWebSocketFrame("0YmM="));
        var socket = new ChannelSocket(client(sent), true);
        InputStream stdin = socket.in(0);

        socket.receive();

        assertThat(stdin).hasContent("abc");
    }

    @ParameterizedTest
    @CsvSource({
        "820100, without a mask",
        "c28000000000, with a reserved bit",
        "838000000000, with an unknown opcode",
        "808000000000, that continues no message",
        "028000000000828000000000, that begins a message within another",
        "89fe010000000000, that is a long ping",
        "098000000000, that is a part of a ping",
        "82ff800000000000000000000000, with a negative length"
    })
    void aFrameThatIsNotValidEndsTheConnection(String hex, String what) {
        var socket = new ChannelSocket(client(HexFormat.of().parseHex(hex)), false);

        assertThatThrownBy(socket::receive, "a frame " + what)
                .hasMessage("a WebSocket frame is not valid");
    }

    @Test
    void aStreamWithManyHeadersIsRefused() throws IOException {
        var few = new DefaultSpdySynStreamFrame(1, 0, (byte) 0);
        few.headers().add("h0", "few");
        var many = new DefaultSpdySynStreamFrame(3, 0, (byte) 0);
        IntStream.range(0, 20).forEach(i -> many.headers().add("h" + i, "many"));
        List<String> accepted = new ArrayList<>();

        new SpdyConnection(client(encoded(new SpdyFrameCodec(SpdyVersion.SPDY_3_1), few, many)))
                .receive(stream -> accepted.add(stream.header("h0")));

        assertThat(accepted).containsExactly("few");
    }

    /// If the data were kept, its buffer would fill, and the session would never end.
    @Test
    void whatAClientSendsOnAnErrorStreamIsDropped() throws IOException {
        var errors = new DefaultSpdySynStreamFrame(1, 0, (byte) 0);
        errors.headers().add("streamtype", "error").add("requestid", "0");
        var data = new DefaultSpdyDataFrame(1, bytes("x".repeat(100_000)));
        DuplexStream client =
                client(encoded(new SpdyFrameCodec(SpdyVersion.SPDY_3_1), errors, data));

        new SpdyPortSession((_, _) -> {}).run(client);

        assertThat(client.in()).isEmpty();
    }
}
