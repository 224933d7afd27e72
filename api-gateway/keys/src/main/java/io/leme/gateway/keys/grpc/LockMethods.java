package io.leme.gateway.keys.grpc;

import static io.leme.gateway.keys.grpc.GrpcFrames.LARGE;
import static io.leme.gateway.keys.grpc.GrpcFrames.SMALL;
import static io.leme.gateway.keys.grpc.GrpcMethod.unary;
import static io.leme.gateway.keys.space.KeyRight.DELETE;
import static io.leme.gateway.keys.space.KeyRight.LIST;
import static io.leme.gateway.keys.space.KeyRight.TO_LOCK;
import static io.leme.gateway.keys.space.KeyRight.WATCH;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.leme.client.error.ErrorCode;
import io.leme.gateway.http.Message;
import io.leme.gateway.http.Reply;
import io.leme.gateway.keys.space.KeyCaller;
import io.leme.gateway.keys.space.KeyLock;
import io.leme.gateway.keys.space.NamespaceKeys;
import io.leme.gateway.keys.space.OpenCall;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.gateway.keys.store.Operations;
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
import io.leme.wire.rpc.ResponseHeader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// The services Lock and Election of etcd.
record LockMethods(GatewayHeaders headers) {
    /// Of the lease that a call gets if it names none, as in etcd.
    private static final long SESSION_SECONDS = 60;

    /// The client ends the wait.
    private static final Duration UNLIMITED = Duration.ofDays(36_500);

    private static final String LOCK = "/v3lockpb.Lock/";
    private static final String ELECTION = "/v3electionpb.Election/";

    void addTo(Map<String, GrpcMethod> all) {
        all.put(
                LOCK + "Lock",
                GrpcMethod.of(LockRequest.parser(), SMALL, TO_LOCK, true, this::lock));
        all.put(LOCK + "Unlock", unary(UnlockRequest.parser(), DELETE, this::unlock));
        all.put(
                ELECTION + "Campaign",
                GrpcMethod.of(CampaignRequest.parser(), LARGE, TO_LOCK, true, this::campaign));
        all.put(
                ELECTION + "Proclaim",
                GrpcMethod.of(ProclaimRequest.parser(), LARGE, TO_LOCK, false, this::proclaim));
        all.put(ELECTION + "Resign", unary(ResignRequest.parser(), DELETE, this::resign));
        all.put(ELECTION + "Leader", unary(LeaderRequest.parser(), LIST, this::leader));
        all.put(
                ELECTION + "Observe",
                GrpcMethod.of(
                        LeaderRequest.parser(), SMALL, List.of(WATCH, LIST), true, this::observe));
    }

    private Reply lock(LockRequest request, NamespaceKeys keys, KeyCaller caller) {
        var lock = new KeyLock(keys, caller, request.getName());
        KeyLock.Ticket ticket =
                lock.join(session(request.getLease(), keys, caller), ByteString.EMPTY, true);
        return whenHeld(
                lock,
                ticket,
                header -> LockResponse.newBuilder().setHeader(header).setKey(ticket.key()).build());
    }

    private MessageLite unlock(UnlockRequest request, NamespaceKeys keys, KeyCaller caller) {
        long revision = keys.run(Operations.delete(request.getKey()), caller).revision();
        return UnlockResponse.newBuilder().setHeader(headers.at(revision)).build();
    }

    private Reply campaign(CampaignRequest request, NamespaceKeys keys, KeyCaller caller) {
        var lock = new KeyLock(keys, caller, request.getName());
        long lease = session(request.getLease(), keys, caller);
        KeyLock.Ticket ticket = lock.join(lease, request.getValue(), true);
        var leader =
                LeaderKey.newBuilder()
                        .setName(request.getName())
                        .setKey(ticket.key())
                        .setRev(ticket.revision())
                        .setLease(lease);
        return whenHeld(
                lock,
                ticket,
                header ->
                        CampaignResponse.newBuilder().setHeader(header).setLeader(leader).build());
    }

    private Reply whenHeld(
            KeyLock lock, KeyLock.Ticket ticket, Function<ResponseHeader, MessageLite> response) {
        OpenCall call = lock.open(ticket);
        return GrpcReplies.pending(
                call,
                () ->
                        response.apply(
                                headers.at(lock.await(ticket, call, UNLIMITED).orElseThrow())));
    }

    private Reply proclaim(ProclaimRequest request, NamespaceKeys keys, KeyCaller caller) {
        LeaderKey leader = required(request.hasLeader(), request.getLeader());
        long lease = session(leader.getLease(), keys, caller);
        var lock = new KeyLock(keys, caller, leader.getName());
        long revision = lock.proclaim(leader.getKey(), leader.getRev(), request.getValue(), lease);
        return GrpcReplies.of(
                ProclaimResponse.newBuilder().setHeader(headers.at(revision)).build());
    }

    private MessageLite resign(ResignRequest request, NamespaceKeys keys, KeyCaller caller) {
        LeaderKey leader = required(request.hasLeader(), request.getLeader());
        var lock = new KeyLock(keys, caller, leader.getName());
        long revision = lock.resign(leader.getKey(), leader.getRev());
        return ResignResponse.newBuilder().setHeader(headers.at(revision)).build();
    }

    private MessageLite leader(LeaderRequest request, NamespaceKeys keys, KeyCaller caller) {
        RangeResponse oldest = new KeyLock(keys, caller, request.getName()).holder();
        if (oldest.getKvsCount() == 0) {
            throw KeyErrors.rejected(ErrorCode.UNKNOWN, "election: no leader");
        }
        return leader(oldest.getHeader().getRevision(), oldest.getKvs(0));
    }

    private Reply observe(LeaderRequest request, NamespaceKeys keys, KeyCaller caller) {
        OpenCall call = keys.open(caller);
        var lock = new KeyLock(keys, caller, request.getName());
        return GrpcReplies.stream(
                call,
                sink -> {
                    while (true) {
                        observeTerm(lock, call, sink);
                    }
                });
    }

    /// Sends each value of the present leader or else of the next one, until its key is deleted.
    private void observeTerm(KeyLock lock, OpenCall call, Reply.Sink sink)
            throws InterruptedException {
        RangeResponse oldest = lock.holder();
        ByteString[] leader = {
            Operations.first(oldest).map(KeyValue::getKey).orElse(ByteString.EMPTY)
        };
        List<Message> responses = new ArrayList<>();
        Operations.first(oldest)
                .ifPresent(kv ->
                        responses.add(
                                Message.of(
                                        GrpcFrames.framed(
                                                leader(oldest.getHeader().getRevision(), kv)))));
        call.send(sink, responses);
        lock.watch(
                oldest.getHeader().getRevision() + 1,
                call,
                response -> {
                    for (Event event : response.getEventsList()) {
                        if (leader[0].isEmpty() || leader[0].equals(event.getKv().getKey())) {
                            leader[0] = event.getKv().getKey();
                            if (event.getType() == Event.EventType.DELETE) {
                                return true;
                            }
                            responses.add(
                                    Message.of(
                                            GrpcFrames.framed(
                                                    leader(
                                                            event.getKv().getModRevision(),
                                                            event.getKv()))));
                            call.send(sink, responses);
                        }
                    }
                    return false;
                });
    }

    private LeaderResponse leader(long revision, KeyValue kv) {
        return LeaderResponse.newBuilder().setHeader(headers.at(revision)).setKv(kv).build();
    }

    private static long session(long lease, NamespaceKeys keys, KeyCaller caller) {
        return lease != 0
                ? lease
                : keys.leases()
                        .grant(
                                LeaseGrantRequest.newBuilder().setTTL(SESSION_SECONDS).build(),
                                caller)
                        .getID();
    }

    private static LeaderKey required(boolean given, LeaderKey leader) {
        if (!given) {
            throw KeyErrors.rejected(ErrorCode.UNKNOWN, "\"leader\" field must be provided");
        }
        return leader;
    }
}
