package io.leme.store.rpc.recipe;

import com.google.protobuf.ByteString;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.leme.store.rpc.call.BlockingCall;
import io.leme.store.rpc.call.BlockingSender;
import io.leme.store.rpc.recipe.LockQueue.Position;
import io.leme.wire.election.CampaignRequest;
import io.leme.wire.election.CampaignResponse;
import io.leme.wire.election.ElectionGrpc;
import io.leme.wire.election.LeaderKey;
import io.leme.wire.election.LeaderRequest;
import io.leme.wire.election.LeaderResponse;
import io.leme.wire.election.ProclaimRequest;
import io.leme.wire.election.ProclaimResponse;
import io.leme.wire.election.ResignRequest;
import io.leme.wire.election.ResignResponse;
import io.leme.wire.kv.Event;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.TxnResponse;
import io.leme.wire.rpc.WatchCreateRequest;
import java.time.Duration;

/// etcd's Election service: the owner of the oldest key under a name is the leader, and the value
/// of the key is what the leader proclaims.
public final class ElectionService extends ElectionGrpc.ElectionImplBase {
    private final LoopbackClient client;

    public ElectionService(LoopbackClient client) {
        this.client = client;
    }

    @Override
    public void campaign(CampaignRequest request, StreamObserver<CampaignResponse> observer) {
        BlockingCall.respond(() -> campaign(request), observer);
    }

    @Override
    public void proclaim(ProclaimRequest request, StreamObserver<ProclaimResponse> observer) {
        BlockingCall.respond(
                () -> {
                    requireLeader(request.hasLeader());
                    return ProclaimResponse.newBuilder()
                            .setHeader(proclaim(request.getLeader(), request.getValue()))
                            .build();
                },
                observer);
    }

    @Override
    public void leader(LeaderRequest request, StreamObserver<LeaderResponse> observer) {
        BlockingCall.respond(
                () -> {
                    RangeResponse response =
                            client.range(new LockQueue(client, request.getName()).oldest());
                    if (response.getKvsCount() == 0) {
                        throw BlockingCall.failure("election: no leader");
                    }
                    return response(response.getHeader(), response.getKvs(0));
                },
                observer);
    }

    @Override
    public void observe(LeaderRequest request, StreamObserver<LeaderResponse> observer) {
        ElectionObserver values =
                new ElectionObserver(client, new LockQueue(client, request.getName()), observer);
        BlockingCall.start(values, observer);
    }

    @Override
    public void resign(ResignRequest request, StreamObserver<ResignResponse> observer) {
        BlockingCall.respond(
                () -> {
                    requireLeader(request.hasLeader());
                    return ResignResponse.newBuilder()
                            .setHeader(resign(request.getLeader()).getHeader())
                            .build();
                },
                observer);
    }

    private CampaignResponse campaign(CampaignRequest request) throws StatusException {
        long lease = client.session(request.getLease());
        LockQueue queue = new LockQueue(client, request.getName());
        Position position = queue.join(lease, request.getValue());
        LeaderKey leaderKey =
                LeaderKey.newBuilder()
                        .setName(request.getName())
                        .setKey(queue.key(lease))
                        .setRev(position.revision())
                        .setLease(lease)
                        .build();
        try {
            if (position.present().isPresent()
                    && !position.present().get().getValue().equals(request.getValue())) {
                proclaim(leaderKey, request.getValue());
            }
            queue.awaitFirst(position.revision());
        } catch (StatusException failure) {
            queue.leave(leaderKey.getKey(), leaderKey.getRev());
            throw failure;
        }
        return CampaignResponse.newBuilder()
                .setHeader(position.header())
                .setLeader(leaderKey)
                .build();
    }

    private ResponseHeader proclaim(LeaderKey leader, ByteString value) throws StatusException {
        long lease = client.session(leader.getLease());
        var put = LockQueue.putIfCreatedAt(leader.getKey(), leader.getRev(), value, lease);
        TxnResponse response = client.txn(put.build());
        if (!response.getSucceeded()) {
            throw BlockingCall.failure("election: not leader");
        }
        return response.getHeader();
    }

    private TxnResponse resign(LeaderKey leader) throws StatusException {
        return client.txn(LockQueue.deleteIfCreatedAt(leader.getKey(), leader.getRev()));
    }

    private static void requireLeader(boolean given) throws StatusException {
        if (!given) {
            throw BlockingCall.failure("\"leader\" field must be provided");
        }
    }

    private static LeaderResponse response(ResponseHeader header, KeyValue kv) {
        return LeaderResponse.newBuilder().setHeader(header).setKv(kv).build();
    }

    /// One observer of an election. Sends what the leader has proclaimed, each change of it, and
    /// the same of the next leaders, until the client disconnects.
    ///
    /// Threads: [#send()] runs on a thread of its own. While a stalled client blocks it, it holds
    /// no value and has no watcher, so its responses wait only in the buffers of the connection.
    private static final class ElectionObserver implements BlockingCall.Sender {
        private static final Duration STALL = Duration.ofSeconds(1);

        private final LoopbackClient client;
        private final LockQueue queue;
        private final BlockingSender<LeaderResponse> sender;
        private final ServerCallStreamObserver<LeaderResponse> observer;

        /// The key of the leader; empty between two leaders.
        private ByteString key = ByteString.EMPTY;

        /// The first revision whose change of that key was not sent.
        private long nextRevision;

        ElectionObserver(
                LoopbackClient client, LockQueue queue, StreamObserver<LeaderResponse> observer) {
            this.client = client;
            this.queue = queue;
            this.sender = new BlockingSender<>(observer);
            this.observer = (ServerCallStreamObserver<LeaderResponse>) observer;
        }

        @Override
        public void send() throws StatusException {
            while (true) {
                sender.awaitClient();
                if (key.isEmpty()) {
                    sendLeader();
                } else {
                    sendChanges();
                }
            }
        }

        private void sendLeader() throws StatusException {
            LeaderResponse leader = awaitLeader();
            key = leader.getKv().getKey();
            nextRevision = leader.getHeader().getRevision() + 1;
            observer.onNext(leader);
        }

        private LeaderResponse awaitLeader() throws StatusException {
            RangeResponse oldest = client.range(queue.oldest());
            if (oldest.getKvsCount() > 0) {
                return response(oldest.getHeader(), oldest.getKvs(0));
            }
            LeaderResponse[] found = new LeaderResponse[1];
            client.watch(
                    WatchCreateRequest.newBuilder()
                            .setKey(queue.prefix())
                            .setRangeEnd(queue.end())
                            .setStartRevision(oldest.getHeader().getRevision())
                            .build(),
                    (header, event) -> {
                        found[0] = response(headerOf(event.getKv(), header), event.getKv());
                        return event.getType() == Event.EventType.PUT;
                    });
            return found[0];
        }

        /// The header of a watch response has the revision of its last event. The key may have
        /// changed again by then.
        private static ResponseHeader headerOf(KeyValue kv, ResponseHeader header) {
            return header.toBuilder().setRevision(kv.getModRevision()).build();
        }

        /// Sends each change of the leader's key until it is deleted, or the client stalls.
        private void sendChanges() throws StatusException {
            client.watch(
                    WatchCreateRequest.newBuilder()
                            .setKey(key)
                            .setStartRevision(nextRevision)
                            .build(),
                    (header, event) -> {
                        if (event.getType() == Event.EventType.DELETE) {
                            key = ByteString.EMPTY;
                            return true;
                        }
                        nextRevision = event.getKv().getModRevision() + 1;
                        observer.onNext(response(header, event.getKv()));
                        return !sender.awaitReady(STALL);
                    });
        }
    }
}
