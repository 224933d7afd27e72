package io.leme.common.http2;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.channels.ClosedChannelException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FrameCoalescerTest {
    private static final String LARGE = "x".repeat(2_000);

    private final EmbeddedChannel channel = new EmbeddedChannel(new FrameCoalescer());

    @AfterEach
    void nothingIsLeft() {
        var _ = channel.finishAndReleaseAll();
    }

    @Test
    void smallFramesLeaveTogetherAndAreWrittenThen() {
        ByteBuf frame = frame("one ");
        ChannelFuture first = channel.write(frame);
        ChannelFuture second = channel.write(frame("two"));
        assertThat(first.isDone()).isFalse();

        channel.flush();

        assertThat(left()).isEqualTo("one two");
        assertThat(left()).isEmpty();
        assertThat(first.isSuccess()).isTrue();
        assertThat(second.isSuccess()).isTrue();
        assertThat(frame.refCnt()).isZero();
    }

    @Test
    void aLargeFrameKeepsItsPlaceAndIsNotCopied() {
        ByteBuf large = frame(LARGE);
        var _ = channel.write(frame("before"));
        var _ = channel.write(large);
        var _ = channel.write(frame("after"));

        channel.flush();

        assertThat(left()).isEqualTo("before");
        ByteBuf second = channel.readOutbound();
        assertThat(second).isSameAs(large);
        second.release();
        assertThat(left()).isEqualTo("after");
    }

    @Test
    void whatWasNotFlushedFailsWithTheConnection() {
        ChannelFuture late = channel.write(frame("late"));

        channel.pipeline().remove(FrameCoalescer.class);

        channel.flush();
        assertThat(left()).isEmpty();
        assertThat(late.cause()).isInstanceOf(ClosedChannelException.class);
    }

    @Test
    void aFrameThatAListenerWritesDuringTheCloseFailsToo() {
        channel.pipeline().addLast(new ChannelInboundHandlerAdapter());
        ChannelHandlerContext http2 = channel.pipeline().lastContext();
        ChannelPromise goAway = channel.newPromise();
        ChannelFuture reset = http2.write(frame("reset"));
        var _ =
                reset.addListener(_ -> {
                    var _ = http2.write(frame("go away"), goAway);
                });

        var _ = channel.close();

        assertThat(goAway.cause()).isInstanceOf(ClosedChannelException.class);
    }

    private static ByteBuf frame(String text) {
        return Unpooled.copiedBuffer(text, US_ASCII);
    }

    /// What left next; empty when nothing did.
    private String left() {
        ByteBuf next = channel.readOutbound();
        if (next == null) {
            return "";
        }
        String text = next.toString(US_ASCII);
        next.release();
        return text;
    }
}
