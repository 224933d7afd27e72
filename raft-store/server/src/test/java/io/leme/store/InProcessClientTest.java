package io.leme.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Clients that reach a member without a network.
@Tag("server")
class InProcessClientTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("a");
    private static final PutRequest PUT = PutRequest.newBuilder().setKey(KEY).setValue(KEY).build();

    @TempDir Path directory;

    @Test
    void watchersGetEveryEventInOrder() throws Exception {
        int puts = 2_000;
        BlockingQueue<Long> revisions = new LinkedBlockingQueue<>();
        try (RunningStore store = RunningStore.start(directory, "http")) {
            ManagedChannel channel = store.inProcessChannel("anybody");
            StreamObserver<WatchRequest> watch =
                    WatchGrpc.newStub(channel).watch(new Recorder(revisions));
            watch.onNext(
                    WatchRequest.newBuilder()
                            .setCreateRequest(
                                    WatchCreateRequest.newBuilder().setKey(KEY).setStartRevision(1))
                            .build());
            KVGrpc.KVFutureStub keys = KVGrpc.newFutureStub(channel);
            for (int i = 0; i < puts; i++) {
                var _ = keys.put(PUT);
            }

            for (long expected = 2; expected < 2 + puts; expected++) {
                assertThat(revisions.poll(1, TimeUnit.MINUTES)).isEqualTo(expected);
            }
            watch.onCompleted();
        }
    }

    private record Recorder(BlockingQueue<Long> revisions)
            implements StreamObserver<WatchResponse> {
        @Override
        public void onNext(WatchResponse response) {
            response.getEventsList()
                    .forEach(event -> revisions.add(event.getKv().getModRevision()));
        }

        @Override
        public void onError(Throwable ended) {
            // The channel was shut down.
        }

        @Override
        public void onCompleted() {
            // The test has ended the stream.
        }
    }
}
