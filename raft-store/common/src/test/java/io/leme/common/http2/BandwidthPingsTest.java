package io.leme.common.http2;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2FrameWriter;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class BandwidthPingsTest {
    private static final String ACK = "000008060100000000";
    private static final String ANSWER = ACK + "02041010090e0707";

    private final FrameCoalescer frames = new FrameCoalescer();
    private final EmbeddedChannel channel =
            new EmbeddedChannel(frames, new ChannelInboundHandlerAdapter());

    @BeforeEach
    void stopTime() {
        channel.freezeTime();
    }

    @Test
    void theAnswerComesOnceAfterTheDelayAndHoldsNoFrameUp() {
        write(1);
        ChannelFuture written = ping(BandwidthPings.PAYLOAD);
        write(2);

        assertThat(sent()).isEqualTo("000000");
        assertThat(written.isSuccess()).isTrue();
        assertThat(sentAfterTheDelay()).isEqualTo(ANSWER);
        assertThat(sentAfterTheDelay()).isEmpty();
    }

    @Test
    void aLargeResponseTakesTheAnswerAlong() {
        assertThat(ping(BandwidthPings.PAYLOAD).isSuccess()).isTrue();
        write(BandwidthPings.MAX_BYTES - 1);
        assertThat(sent()).doesNotContain(ANSWER);

        write(1);

        assertThat(sent()).isEqualTo("00" + ANSWER);
        assertThat(sentAfterTheDelay()).isEmpty();
    }

    @Test
    void keepAlivesAndSecondPingsAreAnsweredAtOnce() {
        var _ = ping(0);
        assertThat(sent()).isEqualTo(ACK + "0".repeat(16));

        var _ = ping(BandwidthPings.PAYLOAD);
        var _ = ping(BandwidthPings.PAYLOAD);
        assertThat(sent()).isEqualTo(ANSWER);
        assertThat(sentAfterTheDelay()).isEqualTo(ANSWER);
    }

    private ChannelFuture ping(long payload) {
        ChannelHandlerContext context = channel.pipeline().lastContext();
        try (var netty = new DefaultHttp2FrameWriter()) {
            ChannelFuture written = netty.writePing(context, true, payload, context.newPromise());
            frames.pings().received(context, payload);
            return written;
        }
    }

    private void write(int zeros) {
        var _ = channel.write(Unpooled.wrappedBuffer(new byte[zeros]));
    }

    private String sent() {
        channel.flush();
        return flushed();
    }

    private String sentAfterTheDelay() {
        channel.advanceTimeBy(BandwidthPings.MAX_DELAY.toMillis(), TimeUnit.MILLISECONDS);
        channel.runPendingTasks();
        return flushed();
    }

    private String flushed() {
        var hex = new StringBuilder();
        while (channel.readOutbound() instanceof ByteBuf bytes) {
            hex.append(ByteBufUtil.hexDump(bytes));
            bytes.release();
        }
        return hex.toString();
    }
}
