package io.leme.store;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.leme.fixtures.Promised;
import io.leme.wire.kv.Event;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Watch messages on their way through a real connection, where those of one round travel together.
@Tag("server")
class WatchPortTest {
    private static final int WATCHERS = 200;
    private static final int PUTS = 100;
    private static final int VALUE_BYTES = 1000;
    private static final long PATIENCE_SECONDS = 60;

    @TempDir Path directory;
    @AutoClose private RunningStore store;
    private ManagedChannel channel;

    @BeforeEach
    void start() throws Exception {
        store = RunningStore.start(directory, "http", "--max-storage-format=2");
        channel = store.connect();
    }

    @Test
    void largeValuesBeginFormatTwoAndReachAWatcherFromBothFormats() throws Exception {
        var key = ByteString.copyFromUtf8("two formats");
        var value = ByteString.copyFromUtf8("v".repeat(5_000));
        var put = PutRequest.newBuilder().setKey(key).setValue(value).build();
        long first = KVGrpc.newBlockingStub(channel).put(put).getHeader().getRevision();
        assertEventually(
                Promised.FORMAT_CHANGE,
                () -> assertThat(store.get("/metrics")).contains("leme_store_storage_format 2.0"));
        var _ = KVGrpc.newBlockingStub(channel).put(put);

        var call = WatchGrpc.newBlockingV2Stub(channel).watch();
        var create =
                WatchCreateRequest.newBuilder().setKey(key).setStartRevision(first).setPrevKv(true);
        assertThat(call.write(WatchRequest.newBuilder().setCreateRequest(create).build())).isTrue();
        assertThat(call.read().getCreated()).isTrue();

        var last = call.read().getEventsList().getLast();
        if (last.getKv().getModRevision() == first) {
            last = call.read().getEvents(0);
        }
        assertThat(last.getKv().getValue()).isEqualTo(value);
        assertThat(last.getPrevKv().getValue()).isEqualTo(value);
    }

    /// Twenty megabytes for a client that takes a few messages at a time: more than may be on its
    /// way, and more than may wait.
    @Test
    void aClientThatReadsInSipsGetsEveryEventOfEveryWatcherInOrder() throws Exception {
        Client client = watchEverything(WATCHERS);
        put(PUTS);

        Map<Long, List<Long>> revisions = new HashMap<>();
        long missing = (long) WATCHERS * PUTS;
        while (missing > 0) {
            client.take(7);
            for (int i = 0; i < 7 && missing > 0; i++) {
                WatchResponse response = client.next();
                for (Event event : response.getEventsList()) {
                    revisions
                            .computeIfAbsent(response.getWatchId(), id -> new ArrayList<>())
                            .add(event.getKv().getModRevision());
                    missing--;
                }
            }
        }

        List<Long> all = new ArrayList<>();
        for (long revision = 2; revision < 2 + PUTS; revision++) {
            all.add(revision);
        }
        assertThat(revisions)
                .hasSize(WATCHERS)
                .allSatisfy((id, seen) -> {
                    assertThat(seen).isEqualTo(all);
                });
    }

    @Test
    void aMessageIsCountedHoweverItTravels() throws Exception {
        Client client = watchEverything(3);
        client.take(Integer.MAX_VALUE);
        put(1);
        for (int i = 0; i < 3; i++) {
            assertThat(client.next().getEventsCount()).isOne();
        }

        assertThat(store.get("/metrics").lines())
                .filteredOn(line -> line.startsWith("grpc_server_msg_sent_total{"))
                .filteredOn(line -> line.contains("\"etcdserverpb.Watch\""))
                .singleElement(InstanceOfAssertFactories.STRING)
                .endsWith(" 6.0");
    }

    /// The answers to the creation of watchers come first.
    private Client watchEverything(int watchers) throws InterruptedException {
        Client client = new Client();
        WatchGrpc.newStub(channel).watch(client);
        WatchCreateRequest.Builder all =
                WatchCreateRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("\0"))
                        .setRangeEnd(ByteString.copyFromUtf8("\0"));
        client.take(watchers);
        for (int i = 0; i < watchers; i++) {
            client.calls().onNext(WatchRequest.newBuilder().setCreateRequest(all).build());
        }
        for (int i = 0; i < watchers; i++) {
            assertThat(client.next().getCreated()).isTrue();
        }
        return client;
    }

    private void put(int count) {
        KVGrpc.KVBlockingStub keys = KVGrpc.newBlockingStub(channel);
        ByteString value = ByteString.copyFrom(new byte[VALUE_BYTES]);
        for (int i = 0; i < count; i++) {
            keys.put(
                    PutRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("k" + i))
                            .setValue(value)
                            .build());
        }
    }

    /// Takes as many messages as it is told to.
    private static final class Client
            implements ClientResponseObserver<WatchRequest, WatchResponse> {
        private final BlockingQueue<WatchResponse> received = new LinkedBlockingQueue<>();
        private final CountDownLatch started = new CountDownLatch(1);
        private ClientCallStreamObserver<WatchRequest> calls;

        @Override
        public void beforeStart(ClientCallStreamObserver<WatchRequest> stream) {
            stream.disableAutoRequestWithInitial(0);
            calls = stream;
            started.countDown();
        }

        ClientCallStreamObserver<WatchRequest> calls() throws InterruptedException {
            started.await();
            return calls;
        }

        void take(int messages) throws InterruptedException {
            calls().request(messages);
        }

        WatchResponse next() throws InterruptedException {
            WatchResponse response = received.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
            assertThat(response).as("another message").isNotNull();
            return response;
        }

        @Override
        public void onNext(WatchResponse response) {
            received.add(response);
        }

        @Override
        public void onError(Throwable cause) {}

        @Override
        public void onCompleted() {}
    }
}
