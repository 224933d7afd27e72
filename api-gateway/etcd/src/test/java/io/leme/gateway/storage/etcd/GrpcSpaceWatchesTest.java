package io.leme.gateway.storage.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Server;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.leme.client.LemeClient;
import io.leme.gateway.storage.SpaceWatches;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class GrpcSpaceWatchesTest {
    @Test
    void aStoreThatIgnoresTheSpaceIsNeverHeard() throws Exception {
        String name = InProcessServerBuilder.generateName();
        Server server =
                InProcessServerBuilder.forName(name)
                        .addService(new WithoutSpaces())
                        .build()
                        .start();
        var first = new CompletableFuture<String>();
        try (var client = LemeClient.builder().endpoints("in-process:" + name).build()) {
            var listener =
                    new SpaceWatches.Listener() {
                        @Override
                        public void onStart(int rewinds) {
                            first.complete("a start");
                        }

                        @Override
                        public void onResponse(byte[] response) {
                            first.complete("a response");
                        }

                        @Override
                        public void onEnd(RuntimeException failure) {
                            first.complete(failure.getMessage());
                        }
                    };

            new GrpcSpaceWatches(client).open(new byte[0], listener).requestResponse();

            assertThat(first.get()).contains("the store does not know key spaces");
        } finally {
            server.shutdownNow();
        }
    }

    private static final class WithoutSpaces extends WatchGrpc.WatchImplBase {
        @Override
        public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> responses) {
            responses.onNext(WatchResponse.newBuilder().setCreated(true).build());
            return new StreamObserver<>() {
                @Override
                public void onNext(WatchRequest request) {}

                @Override
                public void onError(Throwable cancelled) {}

                @Override
                public void onCompleted() {}
            };
        }
    }
}
