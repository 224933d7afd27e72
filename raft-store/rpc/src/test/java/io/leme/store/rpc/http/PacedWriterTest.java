package io.leme.store.rpc.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.net.EmbeddedConnection;
import io.leme.store.rpc.limit.LoopTurns;
import io.leme.store.rpc.limit.ResponseMemory;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.channels.ClosedChannelException;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PacedWriterTest {
    private static final long LIMIT_BYTES = 64 << 20;

    @AutoClose private final EmbeddedConnection connection = new EmbeddedConnection();
    private final EmbeddedChannel channel = connection.channel();
    private final byte[] large = new byte[3 * LoopTurns.WRITE_BYTES + 7];
    private final ResponseMemory memory =
            new ResponseMemory(LIMIT_BYTES, this::exceeds, _ -> true, LIMIT_BYTES);
    private boolean scarce;
    private long allowedBytes;

    @BeforeEach
    void open() {
        new Random(1).nextBytes(large);
        channel.pipeline().addLast(new PacedWriter(channel, memory));
    }

    @Test
    void aLargeResponseLeavesInPiecesAndLaterBytesFollowIt() {
        var _ = channel.write(Unpooled.wrappedBuffer(large, 0, large.length - 1));
        ChannelFuture last =
                channel.writeAndFlush(Unpooled.wrappedBuffer(large, large.length - 1, 1));
        channel.runPendingTasks();

        assertThat(channel.outboundMessages()).hasSize(4);
        assertThat(connection.written()).isEqualTo(large);
        assertThat(last.isSuccess()).isTrue();
    }

    @Test
    void aStalledClientIsDisconnectedOnlyWhileMemoryIsShort() {
        channel.pipeline()
                .addFirst(
                        new ChannelOutboundHandlerAdapter() {
                            @Override
                            public void flush(ChannelHandlerContext context) {}
                        });
        ChannelFuture written = channel.writeAndFlush(Unpooled.wrappedBuffer(large));
        awaitCheck();
        awaitCheck();
        assertThat(channel.isOpen()).isTrue();

        scarce = true;
        awaitCheck();

        assertThat(channel.isOpen()).isFalse();
        assertThat(written.cause()).isInstanceOf(ClosedChannelException.class);
    }

    @Test
    void aWriteDuringRemovalDoesNotStayCounted() {
        ChannelHandlerContext later =
                channel.pipeline().addLast(new ChannelOutboundHandlerAdapter()).lastContext();
        var _ =
                later.write(Unpooled.wrappedBuffer(large))
                        .addListener(_ -> {
                            var _ = later.write(Unpooled.wrappedBuffer(large));
                        });
        assertThat(countedBytes()).isPositive();

        var _ = channel.close();

        assertThat(countedBytes()).isZero();
    }

    /// Returns the unread bytes that `memory` counts. It has no getter for them, but `isFull`
    /// passes the limit plus these bytes to [#exceeds].
    private long countedBytes() {
        var _ = memory.isFull();
        return allowedBytes - LIMIT_BYTES;
    }

    private boolean exceeds(long bytes) {
        allowedBytes = bytes;
        return scarce;
    }

    private void awaitCheck() {
        channel.advanceTimeBy(ResponseMemory.PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        channel.runPendingTasks();
        channel.runPendingTasks();
    }
}
