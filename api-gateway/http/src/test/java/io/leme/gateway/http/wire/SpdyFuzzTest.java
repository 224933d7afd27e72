package io.leme.gateway.http.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.leme.fixtures.fuzz.FuzzInputs;
import io.leme.fixtures.fuzz.FuzzTarget;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.spdy.DefaultSpdyDataFrame;
import io.netty.handler.codec.spdy.DefaultSpdyGoAwayFrame;
import io.netty.handler.codec.spdy.DefaultSpdyPingFrame;
import io.netty.handler.codec.spdy.DefaultSpdyRstStreamFrame;
import io.netty.handler.codec.spdy.DefaultSpdySettingsFrame;
import io.netty.handler.codec.spdy.DefaultSpdySynReplyFrame;
import io.netty.handler.codec.spdy.DefaultSpdySynStreamFrame;
import io.netty.handler.codec.spdy.DefaultSpdyWindowUpdateFrame;
import io.netty.handler.codec.spdy.SpdyFrameCodec;
import io.netty.handler.codec.spdy.SpdyVersion;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/// The frames of a peer end its connection normally or with an [IOException].
class SpdyFuzzTest implements FuzzTarget {
    /// Without compression, mutations reach the headers.
    @Override
    public List<byte[]> seeds() throws IOException {
        return List.of(session(0), session(6));
    }

    private static byte[] session(int compressionLevel) throws IOException {
        var bytes = new ByteArrayOutputStream();
        var peer =
                new FrameWriter(
                        bytes,
                        new SpdyFrameCodec(
                                SpdyVersion.SPDY_3_1, 8192, 8192, compressionLevel, 15, 8));
        for (int id : List.of(1, 3)) {
            var opening = new DefaultSpdySynStreamFrame(id, 0, (byte) 0);
            opening.headers().add("streamtype", "data").add("port", "80").add("port", "81");
            peer.write(opening);
            peer.write(
                    new DefaultSpdyDataFrame(id, Unpooled.copiedBuffer("data", UTF_8))
                            .setLast(id == 1));
        }
        peer.write(new DefaultSpdySynReplyFrame(2));
        peer.write(new DefaultSpdySettingsFrame().setValue(7, 1 << 16));
        peer.write(new DefaultSpdyWindowUpdateFrame(3, 100));
        peer.write(new DefaultSpdyPingFrame(1));
        peer.write(new DefaultSpdyRstStreamFrame(3, 5));
        peer.write(new DefaultSpdyGoAwayFrame(3));
        return bytes.toByteArray();
    }

    @Override
    public boolean accepts(byte[] input) {
        try {
            new SpdyConnection(new RecordedPeer(FuzzInputs.inPieces(input)))
                    .receive(SpdyStream::dropInput);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    @Override
    public long maxAllocatedBytes(int inputBytes) {
        return (256 << 10) + 500L * inputBytes;
    }

    @Override
    public int inputsPerRound() {
        return 500;
    }

    @Test
    void invalidFramesEndTheConnectionAndAreNotLogged() {
        var logged = new ListAppender<ILoggingEvent>();
        var log = (Logger) LoggerFactory.getLogger(EmbeddedChannel.class);
        logged.start();
        log.addAppender(logged);
        try {
            var peer = new RecordedPeer(new ByteArrayInputStream(new byte[800]));
            assertThatThrownBy(() -> new SpdyConnection(peer).receive(SpdyStream::dropInput))
                    .isInstanceOf(IOException.class);
        } finally {
            log.detachAppender(logged);
        }
        assertThat(logged.list).isEmpty();
    }
}
