package io.leme.store.rpc.recipe;

import io.grpc.stub.StreamObserver;
import io.leme.common.recipe.Recipes;
import io.leme.store.rpc.call.BlockingCall;
import io.leme.store.rpc.call.BlockingSender;
import io.leme.wire.election.CampaignRequest;
import io.leme.wire.election.CampaignResponse;
import io.leme.wire.election.ElectionGrpc;
import io.leme.wire.election.LeaderRequest;
import io.leme.wire.election.LeaderResponse;
import io.leme.wire.election.ProclaimRequest;
import io.leme.wire.election.ProclaimResponse;
import io.leme.wire.election.ResignRequest;
import io.leme.wire.election.ResignResponse;
import java.time.Duration;

/// etcd's Election service.
public final class ElectionService extends ElectionGrpc.ElectionImplBase {
    private final LoopbackClient client;
    private final Recipes recipes;

    public ElectionService(LoopbackClient client) {
        this.client = client;
        this.recipes = new Recipes(client);
    }

    @Override
    public void campaign(CampaignRequest request, StreamObserver<CampaignResponse> observer) {
        BlockingCall.respond(() -> recipes.campaign(request).await(client), observer);
    }

    @Override
    public void proclaim(ProclaimRequest request, StreamObserver<ProclaimResponse> observer) {
        BlockingCall.respond(() -> recipes.proclaim(request), observer);
    }

    @Override
    public void leader(LeaderRequest request, StreamObserver<LeaderResponse> observer) {
        BlockingCall.respond(() -> recipes.leader(request), observer);
    }

    @Override
    public void observe(LeaderRequest request, StreamObserver<LeaderResponse> observer) {
        var leaders = new Leaders(observer, new BlockingSender<>(observer));
        BlockingCall.start(() -> recipes.observe(request, client, leaders), observer);
    }

    @Override
    public void resign(ResignRequest request, StreamObserver<ResignResponse> observer) {
        BlockingCall.respond(() -> recipes.resign(request), observer);
    }

    /// The responses for a stalled client wait only in the buffers of its connection.
    private record Leaders(
            StreamObserver<LeaderResponse> observer, BlockingSender<LeaderResponse> sender)
            implements Recipes.LeaderSink {
        private static final Duration STALL = Duration.ofSeconds(1);

        @Override
        public boolean send(LeaderResponse leader) {
            observer.onNext(leader);
            return LoopbackClient.unchecked(() -> sender.awaitReady(STALL));
        }

        @Override
        public void awaitReady() {
            boolean _ =
                    LoopbackClient.unchecked(() -> {
                        sender.awaitClient();
                        return true;
                    });
        }
    }
}
