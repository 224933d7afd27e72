package io.leme.bench.gateway;

import static io.leme.bench.gateway.WatchEvents.event;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.lifecycle.Closer;
import io.leme.machinery.pki.PkiDirectory;
import io.leme.testbed.http.HttpConnector;
import io.leme.testbed.http.HttpProtocol;
import io.leme.testbed.http.LocalTlsServer;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProtobufWatchersTest {
    @TempDir private static Path keys;

    private final Closer closer = new Closer();

    /// What the server does with a watch, by the version that it starts after.
    private final Map<Long, Consumer<ChannelHandlerContext>> script = new ConcurrentHashMap<>();

    @AfterEach
    void close() {
        closer.close();
    }

    @Test
    void aWatchThatEndsOrBreaksGoesOnFromItsLastVersion() throws Exception {
        script.put(
                10L,
                watch -> {
                    send(watch, event("MODIFIED", 11), event("BOOKMARK", 15));
                    var _ = watch.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT);
                });
        script.put(
                15L,
                watch -> {
                    send(watch, event("MODIFIED", 16), Arrays.copyOf(event("MODIFIED", 17), 1500));
                    var _ = watch.close();
                });
        script.put(16L, watch -> send(watch, event("MODIFIED", 17)));

        ProtobufWatchers watchers = open(2);

        assertThat(watchers.awaitChanges(3, Duration.ofMinutes(1))).isEmpty();
        assertThat(watchers.ends()).isEqualTo(4);
    }

    @Test
    void aMissingEventIsAFailure() throws Exception {
        script.put(10L, watch -> send(watch, event("MODIFIED", 11), event("BOOKMARK", 12)));
        ProtobufWatchers watchers = open(1);

        assertThat(watchers.awaitChanges(1, Duration.ofMinutes(1))).isEmpty();
        assertThat(watchers.awaitChanges(2, Duration.ZERO))
                .contains("events that the watchers missed: 1");
    }

    @Test
    void aRepeatedEventIsAFailure() throws Exception {
        script.put(10L, watch -> send(watch, event("MODIFIED", 11), event("MODIFIED", 11)));

        assertThat(open(1).awaitChanges(2, Duration.ofMinutes(1)))
                .contains("a watch failed: version 11 came after 11");
    }

    @Test
    void anExpiredVersionIsAFailure() throws Exception {
        script.put(10L, watch -> send(watch, WatchEvents.expired()));

        assertThat(open(1).awaitChanges(1, Duration.ofMinutes(1)).orElseThrow())
                .contains("too old resource version");
    }

    private ProtobufWatchers open(int count) throws Exception {
        var pki = PkiDirectory.open(keys, Clock.systemUTC(), new SecureRandom());
        var server =
                closer.add(
                        new LocalTlsServer(
                                HttpProtocol.HTTP_1_1,
                                pki,
                                pipeline ->
                                        pipeline.addLast(
                                                new HttpServerCodec(), new ScriptedWatches())));
        var connector = new HttpConnector(server.endpoint(), HttpProtocol.HTTP_1_1);
        return closer.add(ProtobufWatchers.open(connector, "/pods", 10, count));
    }

    private static void send(ChannelHandlerContext watch, byte[]... events) {
        var _ = watch.writeAndFlush(new DefaultHttpContent(Unpooled.copiedBuffer(events)));
    }

    private final class ScriptedWatches extends SimpleChannelInboundHandler<HttpRequest> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, HttpRequest request) {
            var response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
            HttpUtil.setTransferEncodingChunked(response, true);
            var _ = context.write(response);
            long version = Long.parseLong(request.uri().replaceAll(".*resourceVersion=", ""));
            script.getOrDefault(version, watch -> send(watch, WatchEvents.expired()))
                    .accept(context);
        }
    }
}
