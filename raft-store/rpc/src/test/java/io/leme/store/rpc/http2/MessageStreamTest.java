package io.leme.store.rpc.http2;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.BytePool;
import io.leme.store.rpc.limit.ResponseMemory;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MessageStreamTest {
    private static final int STREAM = 3;

    private final Http2ConnectionHandler handler =
            new Http2ConnectionHandlerBuilder()
                    .server(false)
                    .frameListener(new Http2FrameAdapter())
                    .build();
    private final EmbeddedChannel channel = new EmbeddedChannel(handler);
    private final List<String> told = new ArrayList<>();
    private final MessageStream stream =
            new MessageStream(
                    channel.pipeline().context(handler),
                    handler,
                    STREAM,
                    (messages, bytes) -> told.add(messages + " messages of " + bytes),
                    new ResponseMemory(0, _ -> true, _ -> false, 0));

    @BeforeEach
    void openStream() throws Http2Exception {
        handler.connection().local().createStream(STREAM, false);
        channel.releaseOutbound();
        stream.setReadyThreshold(10, () -> told.add("ready"));
        stream.setFailureHandler(() -> told.add("broken"));
    }

    @AfterEach
    void close() {
        handler.connection().stream(STREAM).close();
        channel.finishAndReleaseAll();
    }

    @Test
    void messagesAreFramedAsGrpcDoesItAndLeaveTogether() {
        stream.send(
                13,
                () -> {
                    stream.message(1).writeByte(7);
                    stream.message(2).writeShort(8);
                });
        assertThat(stream.isReady(0)).as("13 bytes are on their way").isFalse();
        channel.runPendingTasks();

        assertThat(sent()).as("one HTTP/2 frame").endsWith("00000000010700000000020008");
        assertThat(told).containsExactly("2 messages of 3", "ready");
        assertThat(stream.isReady(0)).isTrue();
    }

    @Test
    void nothingFollowsWhatCouldNotBeSent() {
        stream.send(6, () -> stream.message(1).writeByte(7));
        stream.send(
                6,
                () -> {
                    throw new OutOfMemoryError("of a test");
                });
        stream.send(6, () -> stream.message(1).writeByte(9));
        channel.runPendingTasks();

        assertThat(sent()).endsWith("000000000107");
        assertThat(told).containsExactly("1 messages of 1", "broken");
    }

    @Test
    void aLargeMessageWithoutMemoryEndsTheStream() {
        stream.send(BytePool.SMALL_BYTES, () -> told.add("encoded"));
        stream.send(6, () -> told.add("encoded"));
        channel.runPendingTasks();

        assertThat(told).containsExactly("broken");
    }

    @Test
    void aStreamThatYieldsEndsAtASmallBacklogWithoutMemory() {
        stream.yieldMemory();
        stream.send(6, () -> stream.message(1).writeByte(7));
        channel.runPendingTasks();

        stream.send(BytePool.SMALL_BYTES / 4, () -> told.add("encoded"));
        channel.runPendingTasks();

        assertThat(told).containsExactly("1 messages of 1", "broken");
    }

    @Test
    void aLargeMessageNeedsNoLargeBuffer() {
        byte[] message = new byte[3 << 20];
        new Random(1).nextBytes(message);
        var memory = new ResponseMemory(0, _ -> false, _ -> true, 0);
        var large =
                new MessageStream(
                        channel.pipeline().context(handler), handler, STREAM, (_, _) -> {}, memory);

        large.send(
                MessageStream.PREFIX_BYTES + message.length,
                () -> {
                    ByteBuf target = large.message(message.length).writeBytes(message);
                    told.add(target.nioBufferCount() + " buffers");
                });
        channel.runPendingTasks();

        assertThat(told).containsExactly("4 buffers");
        assertThat(sent()).contains("0000300000" + ByteBufUtil.hexDump(message, 0, 1000));
    }

    private String sent() {
        StringBuilder all = new StringBuilder();
        for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
            all.append(ByteBufUtil.hexDump(part));
            part.release();
        }
        return all.toString();
    }
}
