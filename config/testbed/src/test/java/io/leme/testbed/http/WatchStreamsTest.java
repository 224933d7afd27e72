package io.leme.testbed.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.Target;
import io.leme.wire.kv.Event;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WatchStreamsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final WatchCreateRequest ANY = WatchCreateRequest.getDefaultInstance();

    private final BlockingQueue<StreamObserver<WatchResponse>> streams =
            new LinkedBlockingQueue<>();
    private final Closer closer = new Closer();
    private Connections connections;

    @BeforeEach
    void startServer() throws IOException {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        Server server =
                NettyServerBuilder.forAddress(address).addService(new Watches()).build().start();
        closer.add("server", server::shutdownNow);
        var url = URI.create("http://127.0.0.1:" + server.getPort());
        connections = closer.add(Connections.open(Target.plain(List.of(url)), 1));
    }

    @AfterEach
    void stop() {
        closer.close();
    }

    @Test
    void aStalledWatcherReadsSeveralWindowsOfEventsInOrderAfterwards() throws InterruptedException {
        List<Long> revisions = new CopyOnWriteArrayList<>();
        var watcher = closer.add(WatchStreams.single(connections, ANY, true, revisions::add));
        StreamObserver<WatchResponse> stream = streams.take();
        LongStream.range(0, 40).forEach(revision -> stream.onNext(event(revision, 100_000)));
        assertThat(revisions).isEmpty();

        watcher.readOn();
        watcher.take(40);

        assertThat(revisions).isSorted().hasSize(40);
    }

    @Test
    void anEventTooManyIsAnError() throws InterruptedException {
        var watcher = closer.add(WatchStreams.watch(connections, 1, _ -> ANY));
        streams.take().onNext(event(1, 8).toBuilder().mergeFrom(event(2, 8)).build());

        assertThatThrownBy(() -> watcher.take(1)).hasMessage("2 events instead of 1");
    }

    @Test
    void aCancelledWatcherEndsTheWait() throws InterruptedException {
        var watcher = closer.add(WatchStreams.watch(connections, 1, _ -> ANY));
        streams.take().onNext(WatchResponse.newBuilder().setCanceled(true).build());

        assertThatThrownBy(() -> watcher.awaitEvents(1, TIMEOUT)).hasMessageContaining("cancelled");
    }

    @Test
    void anEndedStreamEndsTheWait() throws InterruptedException {
        var watcher = closer.add(WatchStreams.watch(connections, 1, _ -> ANY));
        streams.take().onError(Status.UNAVAILABLE.withDescription("gone").asException());

        assertThatThrownBy(() -> watcher.awaitEvents(1, TIMEOUT)).hasMessageContaining("gone");
    }

    @Test
    void anExceptionOfTheListenerIsAFailure() throws InterruptedException {
        LongConsumer refusing =
                _ -> {
                    throw new IllegalStateException("out of order");
                };
        var watcher = closer.add(WatchStreams.single(connections, ANY, false, refusing));
        streams.take().onNext(event(1, 8));

        assertThatThrownBy(() -> watcher.take(1)).hasMessageContaining("out of order");
    }

    private static WatchResponse event(long revision, int bytes) {
        var kv =
                KeyValue.newBuilder()
                        .setModRevision(revision)
                        .setValue(ByteString.copyFrom(new byte[bytes]));
        return WatchResponse.newBuilder().addEvents(Event.newBuilder().setKv(kv)).build();
    }

    /// Confirms every watcher, and then hands its stream to the test.
    private final class Watches extends WatchGrpc.WatchImplBase {
        @Override
        public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> responses) {
            return new StreamObserver<>() {
                @Override
                public void onNext(WatchRequest request) {
                    responses.onNext(WatchResponse.newBuilder().setCreated(true).build());
                    streams.add(responses);
                }

                @Override
                public void onError(Throwable closed) {}

                @Override
                public void onCompleted() {}
            };
        }
    }
}
