package io.leme.store.ratis.transport;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.pem.PemFile;
import io.leme.store.net.HeapSslHandler;
import io.leme.testbed.cluster.TestCertificates;
import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.buffer.UnpooledHeapByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.concurrent.ImmediateExecutor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HeapSslHandlerTest {
    private final UnpooledByteBufAllocator buffers = new UnpooledByteBufAllocator(true);
    private final EmbeddedChannel client = new EmbeddedChannel();
    private final EmbeddedChannel server = new EmbeddedChannel();
    @TempDir private Path directory;

    @AfterEach
    void close() {
        client.finishAndReleaseAll();
        server.finishAndReleaseAll();
    }

    @ParameterizedTest
    @CsvSource({"TLSv1.3,3", "TLSv1.3,1000", "TLSv1.3,100000", "TLSv1.2,1000"})
    void recordsArriveIntactHoweverTheyAreCutAndHoldNoHeap(String version, int piece)
            throws IOException {
        connect(version);
        var sent = new ByteArrayOutputStream();
        for (int length : new int[] {3000, 1, 20_000, 240, 513}) {
            byte[] message = new byte[length];
            new Random(length).nextBytes(message);
            sent.writeBytes(message);
            client.writeOutbound(Unpooled.copiedBuffer(message));
        }
        byte[] records = drain(client.outboundMessages());

        for (int at = 0; at < records.length; at += piece) {
            server.writeInbound(
                    buffers.directBuffer()
                            .writeBytes(records, at, Math.min(piece, records.length - at)));
            assertThat(buffers.metric().usedHeapMemory()).isZero();
        }
        assertThat(drain(server.inboundMessages())).isEqualTo(sent.toByteArray());
    }

    @Test
    void aChangedRecordIsRefusedAndReleased() throws IOException {
        connect("TLSv1.3");
        client.writeOutbound(Unpooled.wrappedBuffer(new byte[3000]));
        byte[] record = drain(client.outboundMessages());
        record[1000] ^= 1;

        assertThatThrownBy(() -> server.writeInbound(Unpooled.wrappedBuffer(record)))
                .hasCauseInstanceOf(SSLException.class);
        assertThat(server.inboundMessages()).isEmpty();
        server.releaseOutbound();
        assertThat(buffers.metric().usedHeapMemory()).isZero();
    }

    @Test
    void writesOfOneFlushShareARecordAndCompleteWithIt() throws IOException {
        connect("TLSv1.3");
        ChannelFuture first = server.write(text("one "));
        ChannelFuture second = server.write(Unpooled.wrappedBuffer(text("two "), text("three")));
        assertThat(first.isDone()).isFalse();

        server.flush();
        client.writeInbound(Unpooled.wrappedBuffer(drain(server.outboundMessages())));

        assertThat(List.of(first, second)).allMatch(ChannelFuture::isSuccess);
        assertThat(client.inboundMessages()).hasSize(1);
        assertThat(drain(client.inboundMessages())).asString(UTF_8).isEqualTo("one two three");
    }

    /// In TLS 1.3 a further handshake replaces the keys.
    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.3", "TLSv1.2"})
    void writesKeepTheirOrderDuringHandshakes(String version) throws IOException {
        beginHandshake(version);
        var sent = new ByteArrayOutputStream();
        var random = new Random(version.hashCode());
        for (int step = 0; step < 300; step++) {
            byte[] message = new byte[random.nextInt(random.nextInt(8) == 0 ? 100_000 : 500)];
            random.nextBytes(message);
            sent.writeBytes(message);
            var _ = client.write(Unpooled.wrappedBuffer(message));
            if (random.nextInt(3) == 0) {
                client.flush();
                exchangeOnce();
            }
            if (step % 50 == 49) {
                client.pipeline().get(SslHandler.class).engine().beginHandshake();
            }
        }
        client.flush();
        exchange();

        assertThat(drain(server.inboundMessages())).isEqualTo(sent.toByteArray());
    }

    @Test
    void writesWithoutAFlushMakeTheChannelUnwritable() throws IOException {
        connect("TLSv1.3");
        for (int i = 0; i < 200; i++) {
            var _ = server.write(Unpooled.wrappedBuffer(new byte[1000]));
        }

        assertThat(server.isWritable()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCloseFailsAndReleasesWritesWithoutAFlush(boolean abrupt) throws IOException {
        connect("TLSv1.3");
        ByteBuf message = text("late");
        ChannelFuture write = server.write(message);

        var _ = abrupt ? server.pipeline().firstContext().close() : server.pipeline().close();
        server.runPendingTasks();

        assertThat(server.isOpen()).isFalse();
        assertThat(write.cause()).isNotNull();
        assertThat(message.refCnt()).isZero();
    }

    @Test
    void whatAListenerWritesDuringTheCloseIsFailedAndReleased() throws IOException {
        connect("TLSv1.3");
        server.pipeline().addLast(new ChannelInboundHandlerAdapter());
        ChannelHandlerContext http2 = server.pipeline().lastContext();
        ByteBuf goAway = text("go away");
        ChannelPromise written = server.newPromise();
        ChannelFuture reset = http2.write(text("reset"));
        var _ =
                reset.addListener(_ -> {
                    var _ = http2.write(goAway, written);
                });

        var _ = server.pipeline().firstContext().close();
        server.runPendingTasks();

        assertThat(written.cause()).isNotNull();
        assertThat(goAway.refCnt()).isZero();
    }

    @Test
    void aWriteThatGetsNoBufferClosesTheConnection() throws IOException {
        connect("TLSv1.3");
        server.config().setAllocator(new ExhaustedAllocator());
        ByteBuf message = text("lost");

        ChannelFuture write = server.writeAndFlush(message);

        assertThat(write.cause()).isInstanceOf(OutOfMemoryError.class);
        assertThat(message.refCnt()).isZero();
        assertThat(server.isOpen()).isFalse();
    }

    @Test
    void aWriteThatCannotBeReadClosesTheConnection() throws IOException {
        connect("TLSv1.3");
        ByteBuf unreadable =
                new UnpooledHeapByteBuf(UnpooledByteBufAllocator.DEFAULT, 1, 1) {
                    @Override
                    public ByteBuffer[] nioBuffers() {
                        throw new IllegalStateException("unreadable");
                    }
                };

        ChannelFuture write = server.writeAndFlush(unreadable.writeByte(1));

        assertThat(write.cause()).hasMessage("unreadable");
        assertThat(server.isOpen()).isFalse();
    }

    private static final class ExhaustedAllocator extends AbstractByteBufAllocator {
        @Override
        protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
            return Unpooled.buffer(initialCapacity, maxCapacity);
        }

        @Override
        protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
            throw new OutOfMemoryError("no direct memory");
        }

        @Override
        public boolean isDirectBufferPooled() {
            return false;
        }
    }

    private static ByteBuf text(String text) {
        return Unpooled.copiedBuffer(text, UTF_8);
    }

    private void connect(String version) throws IOException {
        beginHandshake(version);
        exchange();
    }

    private void beginHandshake(String version) throws IOException {
        var authority = new TestCertificates(directory);
        var own = authority.issue("peer");
        server.config().setAllocator(buffers);
        secure(
                server,
                SslContextBuilder.forServer(
                        new PemFile(own.key()).privateKey(),
                        new PemFile(own.certificate()).certificates()));
        secure(
                client,
                SslContextBuilder.forClient()
                        .protocols(version)
                        .endpointIdentificationAlgorithm(null)
                        .trustManager(authority.authority().toFile()));
    }

    private void exchange() {
        while (!client.outboundMessages().isEmpty()) {
            exchangeOnce();
        }
    }

    private void exchangeOnce() {
        server.writeInbound(Unpooled.wrappedBuffer(drain(client.outboundMessages())));
        client.writeInbound(Unpooled.wrappedBuffer(drain(server.outboundMessages())));
    }

    private static void secure(EmbeddedChannel channel, SslContextBuilder tls) throws SSLException {
        var handler =
                new HeapSslHandler(
                        tls.sslProvider(SslProvider.JDK).build().newEngine(channel.alloc()),
                        ImmediateExecutor.INSTANCE);
        handler.setHandshakeTimeoutMillis(0);
        channel.pipeline().addLast(handler);
    }

    private static byte[] drain(Queue<Object> messages) {
        var all = new ByteArrayOutputStream();
        while (messages.poll() instanceof ByteBuf next) {
            all.writeBytes(ByteBufUtil.getBytes(next));
            next.release();
        }
        return all.toByteArray();
    }
}
