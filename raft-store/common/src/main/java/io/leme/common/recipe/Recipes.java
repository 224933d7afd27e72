package io.leme.common.recipe;

import com.google.protobuf.ByteString;
import io.leme.wire.election.CampaignRequest;
import io.leme.wire.election.CampaignResponse;
import io.leme.wire.election.LeaderKey;
import io.leme.wire.election.LeaderRequest;
import io.leme.wire.election.LeaderResponse;
import io.leme.wire.election.ProclaimRequest;
import io.leme.wire.election.ProclaimResponse;
import io.leme.wire.election.ResignRequest;
import io.leme.wire.election.ResignResponse;
import io.leme.wire.kv.Event;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.lock.LockRequest;
import io.leme.wire.lock.LockResponse;
import io.leme.wire.lock.UnlockRequest;
import io.leme.wire.lock.UnlockResponse;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchResponse;
import java.util.List;
import java.util.function.Function;

/// The methods of etcd's services Lock and Election. The value of a leader's key is what it
/// proclaims.
public record Recipes(RecipeKeys keys) {
    /// Of the lease that a call gets if it names none, as in etcd. Nobody renews it.
    private static final long SESSION_SECONDS = 60;

    /// A call that has joined a queue.
    ///
    /// @param response for the header of the moment at which it holds the lock
    public record Claim<R>(LockQueue.Ticket ticket, Function<ResponseHeader, R> response) {
        /// @param wait is never over
        public R await(RecipeKeys.Wait wait) {
            return response.apply(ticket.await(wait).orElseThrow());
        }
    }

    /// The client of an observed election.
    public interface LeaderSink {
        /// @return false if the client has stalled. It has no watcher then until it is ready.
        boolean send(LeaderResponse leader);

        default void awaitReady() {}
    }

    public Claim<LockResponse> lock(LockRequest request) {
        var ticket =
                new LockQueue(keys, request.getName())
                        .join(session(request.getLease()), ByteString.EMPTY, true);
        return new Claim<>(
                ticket,
                header -> LockResponse.newBuilder().setHeader(header).setKey(ticket.key()).build());
    }

    public UnlockResponse unlock(UnlockRequest request) {
        var txn = TxnRequest.newBuilder().addSuccess(LockQueue.delete(request.getKey()));
        return UnlockResponse.newBuilder().setHeader(keys.txn(txn.build()).getHeader()).build();
    }

    public Claim<CampaignResponse> campaign(CampaignRequest request) {
        long lease = session(request.getLease());
        var ticket = new LockQueue(keys, request.getName()).join(lease, request.getValue(), true);
        var leader =
                LeaderKey.newBuilder()
                        .setName(request.getName())
                        .setKey(ticket.key())
                        .setRev(ticket.token())
                        .setLease(lease);
        return new Claim<>(
                ticket,
                header ->
                        CampaignResponse.newBuilder().setHeader(header).setLeader(leader).build());
    }

    public ProclaimResponse proclaim(ProclaimRequest request) {
        LeaderKey leader = required(request.hasLeader(), request.getLeader());
        TxnResponse response =
                ifLeads(
                        leader,
                        LockQueue.put(
                                leader.getKey(), request.getValue(), session(leader.getLease())));
        if (!response.getSucceeded()) {
            throw keys.failure("election: not leader");
        }
        return ProclaimResponse.newBuilder().setHeader(response.getHeader()).build();
    }

    public ResignResponse resign(ResignRequest request) {
        LeaderKey leader = required(request.hasLeader(), request.getLeader());
        TxnResponse response = ifLeads(leader, LockQueue.delete(leader.getKey()));
        return ResignResponse.newBuilder().setHeader(response.getHeader()).build();
    }

    public LeaderResponse leader(LeaderRequest request) {
        RangeResponse oldest = new LockQueue(keys, request.getName()).holder();
        if (oldest.getKvsCount() == 0) {
            throw keys.failure("election: no leader");
        }
        return response(oldest.getHeader(), oldest.getKvs(0));
    }

    /// Sends what the leader has proclaimed, each change of it, and the same of the next leaders,
    /// until a step fails.
    public void observe(LeaderRequest request, RecipeKeys.Wait wait, LeaderSink client) {
        var observer = new Observer(new LockQueue(keys, request.getName()), client);
        while (true) {
            client.awaitReady();
            observer.step(wait);
        }
    }

    private TxnResponse ifLeads(LeaderKey leader, RequestOp write) {
        return keys.txn(LockQueue.ifCreatedAt(leader.getKey(), leader.getRev(), write).build());
    }

    private long session(long lease) {
        return lease != 0
                ? lease
                : keys.grant(LeaseGrantRequest.newBuilder().setTTL(SESSION_SECONDS).build());
    }

    private LeaderKey required(boolean given, LeaderKey leader) {
        if (!given) {
            throw keys.failure("\"leader\" field must be provided");
        }
        return leader;
    }

    private static LeaderResponse response(ResponseHeader header, KeyValue kv) {
        return LeaderResponse.newBuilder().setHeader(header).setKv(kv).build();
    }

    private static final class Observer {
        private final LockQueue queue;
        private final LeaderSink client;

        /// The key of the leader; empty between two leaders.
        private ByteString key = ByteString.EMPTY;

        /// The first revision whose change of that key was not sent.
        private long next;

        Observer(LockQueue queue, LeaderSink client) {
            this.queue = queue;
            this.client = client;
        }

        void step(RecipeKeys.Wait wait) {
            WatchCreateRequest.Builder watcher = WatchCreateRequest.newBuilder().setKey(key);
            if (key.isEmpty()) {
                RangeResponse oldest = queue.holder();
                next = oldest.getHeader().getRevision() + 1;
                if (oldest.getKvsCount() > 0) {
                    boolean _ = send(oldest.getHeader(), oldest.getKvs(0));
                    return;
                }
                watcher = queue.changes();
            }
            wait.watch(List.of(watcher.setStartRevision(next).build()), this::isLast);
        }

        /// The watcher ends when a leader comes or goes, and when the client stalls.
        private boolean isLast(WatchResponse response) {
            for (Event event : response.getEventsList()) {
                if (event.getType() == Event.EventType.DELETE) {
                    key = ByteString.EMPTY;
                    return true;
                }
                boolean elected = key.isEmpty();
                // The response's own header has the revision of its last event, or a later one.
                var header =
                        response.getHeader().toBuilder()
                                .setRevision(event.getKv().getModRevision());
                if (!send(header.build(), event.getKv()) || elected) {
                    return true;
                }
            }
            if (response.getCanceled()) {
                key = ByteString.EMPTY;
            }
            return response.getCanceled();
        }

        private boolean send(ResponseHeader header, KeyValue kv) {
            key = kv.getKey();
            next = header.getRevision() + 1;
            return client.send(response(header, kv));
        }
    }
}
