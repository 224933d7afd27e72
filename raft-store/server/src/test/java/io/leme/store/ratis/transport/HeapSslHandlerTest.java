package io.leme.store.ratis.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.pem.PemFile;
import io.leme.store.TestCertificates;
import io.leme.store.net.HeapSslHandler;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.concurrent.ImmediateExecutor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Queue;
import java.util.Random;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    private void connect(String version) throws IOException {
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
        while (!client.outboundMessages().isEmpty()) {
            server.writeInbound(Unpooled.wrappedBuffer(drain(client.outboundMessages())));
            client.writeInbound(Unpooled.wrappedBuffer(drain(server.outboundMessages())));
        }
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
