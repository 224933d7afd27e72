package io.leme.gateway.http.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.config.ShutdownSettings;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.LoopCalls;
import io.leme.gateway.http.Reply;
import io.leme.machinery.memory.MemoryBudget;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class StreamControlTest {
    private static final int MESSAGE_BYTES = 1 << 20;

    private final CompletableFuture<Boolean> mayEnd = new CompletableFuture<>();

    /// With `/loop`, Armeria gets stream 1 after stream 3, because the event loop keeps a call's
    /// headers until its first data arrives.
    @ParameterizedTest
    @ValueSource(strings = {"/plain", "/loop"})
    void onlyABodyThatIsBeingReadGetsAWindowOfItsSize(String path, @TempDir Path folder)
            throws Exception {
        Handler handler =
                exchange ->
                        Reply.text(
                                Reply.OK,
                                exchange.request().path().equals("/unread")
                                        ? "" + mayEnd.join()
                                        : "" + exchange.request().body().get().length);
        LoopCalls onLoop = (called, _) -> called.equals("/loop") ? new TooLarge() : null;
        var keys =
                new KeyServing(
                        _ -> false, new CountDownLatch(0), new AtomicReference<>(onLoop), () -> 0);
        try (var port =
                        TestPort.open(
                                folder,
                                ShutdownSettings.AT_ONCE,
                                handler,
                                MemoryBudget.ofHeap(() -> 0),
                                keys);
                var client = RawHttp2.connect(port.server().address(), 1000)) {
            client.call(1, path);
            client.call(3, "/unread");
            client.announce(3, MESSAGE_BYTES);
            client.announce(1, MESSAGE_BYTES);

            RawHttp2.Frame update = client.next(Http2FrameTypes.WINDOW_UPDATE);

            assertThat(update.stream()).isOne();
            assertThat(update.payload().getInt()).isBetween(MESSAGE_BYTES, MESSAGE_BYTES + 10);
        } finally {
            mayEnd.complete(true);
        }
    }

    private static final class TooLarge implements LoopCalls.Work {
        @Override
        public void start(byte[] request, LoopCalls.Call call) {
            throw new AssertionError("the event loop takes no request above its window");
        }

        @Override
        public void end() {}
    }
}
