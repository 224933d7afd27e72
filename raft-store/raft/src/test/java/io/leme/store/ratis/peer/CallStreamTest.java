package io.leme.store.ratis.peer;

import static io.leme.store.ratis.Cluster.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.ratis.config.RatisSettings.Address;
import io.leme.store.ratis.peer.PeerService.CallStreamServer;
import io.leme.store.ratis.transport.Loopback;
import io.leme.store.ratis.transport.PeerLink;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Calls that share a stream. The test completes their replies on the serving side.
@Tag("server")
class CallStreamTest {
    private final BlockingQueue<CompletableFuture<byte[]>> served = new LinkedBlockingQueue<>();
    @AutoClose private Loopback loopback;
    private CallStream stream;

    @BeforeEach
    void connect() throws IOException {
        loopback =
                new Loopback((_, _, caller) ->
                        new CallStreamServer(
                                caller,
                                _ -> {
                                    var reply = new CompletableFuture<byte[]>();
                                    served.add(reply);
                                    return reply;
                                }));
        stream = new CallStream(loopback::open);
    }

    @Test
    void eachAnswerFindsItsCallInAnyOrder() throws InterruptedException {
        CompletableFuture<byte[]> first = call(10);
        CompletableFuture<byte[]> second = call(10);
        CompletableFuture<byte[]> firstReply = served.take();
        served.take().complete(new byte[] {2});
        assertThat(get(second)).containsExactly(2);
        firstReply.complete(new byte[] {1});
        assertThat(get(first)).containsExactly(1);
    }

    @Test
    void aCallThatFailsThereMayHaveDoneSomething() throws InterruptedException {
        CompletableFuture<byte[]> call = call(10);
        served.take().completeExceptionally(new IllegalStateException());
        assertThat(mayHaveArrived(call)).isTrue();
    }

    @Test
    void callsOfAStreamThatEndsMayHaveArrivedAndItTakesNoOthers() throws InterruptedException {
        CompletableFuture<byte[]> call = call(10);
        var _ = served.take();
        loopback.closePort();
        assertThat(mayHaveArrived(call)).isTrue();
        assertThat(stream.call(new byte[0], new byte[0], 10)).isEmpty();
    }

    @Test
    void aCallThatGetsNoConnectionHasNotArrived() throws IOException {
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            PeerLink link = loopback.linkTo(new Address("localhost", silent.getLocalPort()));
            stream = new CallStream(replies -> link.open(PeerProtocol.CALLS, replies));
            CompletableFuture<byte[]> call = call(10);
            silent.accept().close();
            assertThat(mayHaveArrived(call)).isFalse();
        }
    }

    @Test
    void aCallWhoseTimeIsUpFailsAndTheOthersWaitOn() throws InterruptedException {
        CompletableFuture<byte[]> soon = call(10);
        CompletableFuture<byte[]> later = call(20);
        stream.expire(9);
        assertThat(soon).isNotDone();
        stream.expire(10);
        assertThat(mayHaveArrived(soon)).isTrue();
        stream.complete();
        var _ = served.take();
        served.take().complete(new byte[] {7});
        assertThat(get(later)).containsExactly(7);
        assertThat(stream.isIdle()).isTrue();
    }

    private CompletableFuture<byte[]> call(long untilNanos) {
        return stream.call(new byte[1], new byte[0], untilNanos).orElseThrow();
    }

    private static boolean mayHaveArrived(CompletableFuture<byte[]> call) {
        return get(
                call.handle((_, failure) -> ((PeerUnreachableException) failure).mayHaveArrived()));
    }
}
