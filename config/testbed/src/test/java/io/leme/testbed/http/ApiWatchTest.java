package io.leme.testbed.http;

import static io.leme.testbed.http.WatchEvents.event;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.leme.common.lifecycle.Closer;
import io.leme.machinery.pki.PkiDirectory;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApiWatchTest implements ApiWatch.Listener {
    @TempDir private static Path keys;

    private final Closer closer = new Closer();

    /// What the server does with a watch, by the version that it starts after.
    private final Map<String, Consumer<ChannelHandlerContext>> script = new ConcurrentHashMap<>();

    private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();

    @AfterEach
    void close() {
        closer.close();
    }

    @Test
    void aWatchThatEndsOrBreaksGoesOnFromItsLastVersion() throws Exception {
        script.put(
                "10",
                watch -> {
                    send(watch, event("MODIFIED", "a", 11), event("BOOKMARK", "", 15));
                    var _ = watch.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT);
                });
        script.put(
                "15",
                watch -> {
                    send(
                            watch,
                            event("MODIFIED", "a", 16),
                            event("MODIFIED", "a", 17).substring(0, 100));
                    var _ = watch.close();
                });
        script.put("16", watch -> send(watch, event("MODIFIED", "a", 17)));

        watch(connect().reconnecting()).startAfter(10);

        assertThat(next(5)).containsExactly("11", "ended", "16", "ended", "17");
    }

    @Test
    void theEndOfAConnectionThatIsNotReplacedIsAFailure() throws Exception {
        script.put(
                "10",
                watch -> {
                    var _ = watch.close();
                });

        watch(connect()).startAfter(10);

        assertThat(next(1).getFirst()).contains("the connection was closed at /pods");
    }

    @Test
    void aRepeatedEventIsAFailure() throws Exception {
        script.put("10", watch -> send(watch, event("ADDED", "a", 11), event("MODIFIED", "a", 11)));

        watch(connect()).startAfter(10);

        assertThat(next(2))
                .containsExactly(
                        "11", "watch: an event is repeated or out of order: 11 after 11 at /pods");
    }

    @Test
    void anExpiredVersionIsAFailure() throws Exception {
        watch(connect()).startAfter(10);

        assertThat(next(1).getFirst()).contains("too old resource version");
    }

    @Test
    void initialEventsAreCountedAndNotPassedOn() throws Exception {
        script.put(
                "",
                watch ->
                        send(
                                watch,
                                event("ADDED", "a", 6),
                                event("BOOKMARK", "", 9),
                                event("ADDED", "b", 10)));

        assertThat(watch(connect()).startWithObjects("").awaitObjects()).isOne();
        assertThat(next(1)).containsExactly("10");
    }

    @Override
    public void changed(ApiWatch watch, ObjectHead event) {
        heard.add(event.version());
    }

    @Override
    public void ended() {
        heard.add("ended");
    }

    @Override
    public void failed(String problem) {
        heard.add(problem);
    }

    private List<String> next(int count) throws InterruptedException {
        List<String> next = new ArrayList<>();
        while (next.size() < count) {
            next.add(Objects.requireNonNull(heard.poll(1, TimeUnit.MINUTES), "after " + next));
        }
        return next;
    }

    private ApiWatch watch(ApiCaller caller) {
        return new ApiWatch(caller, 0, OutgoingRequest.protobufGet("/pods"), this);
    }

    private ApiCaller connect() throws Exception {
        var pki = PkiDirectory.open(keys, Clock.systemUTC(), new SecureRandom());
        var server =
                closer.add(
                        new LocalTlsServer(
                                HttpProtocol.HTTP_1_1,
                                pki,
                                pipeline ->
                                        pipeline.addLast(
                                                new HttpServerCodec(), new ScriptedWatches())));
        return closer.add(server.endpoint().connect(HttpProtocol.HTTP_1_1, 1, 1));
    }

    private static void send(ChannelHandlerContext watch, ByteString... events) {
        byte[] body = ByteString.copyFrom(List.of(events)).toByteArray();
        var _ = watch.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(body)));
    }

    private final class ScriptedWatches extends SimpleChannelInboundHandler<HttpRequest> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, HttpRequest request) {
            var response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
            HttpUtil.setTransferEncodingChunked(response, true);
            var _ = context.write(response);
            String version = request.uri().replaceAll(".*resourceVersion=", "");
            script.getOrDefault(version, watch -> send(watch, WatchEvents.expired()))
                    .accept(context);
        }
    }
}
