package io.leme.gateway.keys.grpc;

import static io.leme.gateway.keys.grpc.GrpcFrames.LARGE;
import static io.leme.gateway.keys.grpc.GrpcFrames.SMALL;
import static io.leme.gateway.keys.space.KeyRight.DELETE;
import static io.leme.gateway.keys.space.KeyRight.LIST;
import static io.leme.gateway.keys.space.KeyRight.TO_LOCK;
import static io.leme.gateway.keys.space.KeyRight.WATCH;

import com.google.protobuf.GeneratedMessage;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.leme.common.recipe.Recipes;
import io.leme.gateway.http.Message;
import io.leme.gateway.http.Reply;
import io.leme.gateway.keys.space.CallSource;
import io.leme.gateway.keys.space.CallerKeys;
import io.leme.gateway.keys.space.KeyCaller;
import io.leme.gateway.keys.space.KeyRight;
import io.leme.gateway.keys.space.NamespaceKeys;
import io.leme.gateway.keys.space.OpenCall;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.gateway.keys.store.Operations;
import io.leme.gateway.keys.store.Sender;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.wire.election.CampaignRequest;
import io.leme.wire.election.LeaderRequest;
import io.leme.wire.election.LeaderResponse;
import io.leme.wire.election.ProclaimRequest;
import io.leme.wire.election.ResignRequest;
import io.leme.wire.lock.LockRequest;
import io.leme.wire.lock.UnlockRequest;
import io.leme.wire.lock.UnlockResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/// The services Lock and Election of etcd.
record LockMethods(GatewayHeaders headers) {
    /// The client ends the wait.
    private static final Duration UNLIMITED = Duration.ofDays(36_500);

    private static final String LOCK = "/v3lockpb.Lock/";
    private static final String ELECTION = "/v3electionpb.Election/";

    void addTo(Map<String, GrpcMethod> all) {
        all.put(LOCK + "Lock", waiting(LockRequest.parser(), SMALL, Recipes::lock));
        all.put(
                LOCK + "Unlock",
                brief(UnlockRequest.parser(), SMALL, List.of(DELETE), Recipes::unlock)
                        .orOnLoop(UnlockRequest.parser(), this::unlock));
        all.put(ELECTION + "Campaign", waiting(CampaignRequest.parser(), LARGE, Recipes::campaign));
        all.put(
                ELECTION + "Proclaim",
                brief(ProclaimRequest.parser(), LARGE, TO_LOCK, Recipes::proclaim));
        all.put(
                ELECTION + "Resign",
                brief(ResignRequest.parser(), SMALL, List.of(DELETE), Recipes::resign));
        all.put(
                ELECTION + "Leader",
                brief(LeaderRequest.parser(), SMALL, List.of(LIST), Recipes::leader));
        all.put(
                ELECTION + "Observe",
                GrpcMethod.of(
                        LeaderRequest.parser(), SMALL, List.of(WATCH, LIST), true, this::observe));
    }

    private CompletableFuture<MessageLite> unlock(
            UnlockRequest request, NamespaceKeys keys, Sender sender) {
        return keys.start(Operations.delete(request.getKey()), sender)
                .thenApply(done ->
                        UnlockResponse.newBuilder().setHeader(headers.at(done.revision())).build());
    }

    private <T extends GeneratedMessage> GrpcMethod brief(
            Parser<T> parser,
            int maxBytes,
            List<KeyRight> rights,
            BiFunction<Recipes, T, MessageLite> method) {
        return GrpcMethod.of(
                parser,
                maxBytes,
                rights,
                false,
                (request, keys, caller) ->
                        GrpcReplies.of(
                                method.apply(
                                        new Recipes(new CallerKeys(keys, caller, headers::at)),
                                        request)));
    }

    private <T extends GeneratedMessage, R extends MessageLite> GrpcMethod waiting(
            Parser<T> parser, int maxBytes, BiFunction<Recipes, T, Recipes.Claim<R>> method) {
        return GrpcMethod.of(
                parser,
                maxBytes,
                TO_LOCK,
                true,
                (request, keys, caller) -> {
                    var own = new CallerKeys(keys, caller, headers::at);
                    Recipes.Claim<R> claim = method.apply(new Recipes(own), request);
                    // A free lock needs no open call, which a gateway that stops would end.
                    Optional<R> held = claim.ticket().heldAtOnce().map(claim.response());
                    if (held.isPresent()) {
                        return GrpcReplies.of(held.get());
                    }
                    OpenCall call = own.open(claim.ticket());
                    return CallSource.pending(
                            call,
                            () -> GrpcReplies.of(claim.await(own.during(call, UNLIMITED))),
                            LockMethods::refusal);
                });
    }

    /// A waiter that the gateway has ended, as it does when it stops, has left the queue. It gets
    /// the only words after which etcd's Go client sends a lock call again.
    private static Reply.Full refusal(RuntimeException failure) {
        return GrpcReplies.failure(
                failure instanceof ApiException api
                                && api.status().code() == StatusReason.SERVICE_UNAVAILABLE.code()
                        ? ApiErrors.serviceUnavailable("there is no connection available")
                        : failure);
    }

    private Reply observe(LeaderRequest request, NamespaceKeys keys, KeyCaller caller) {
        var own = new CallerKeys(keys, caller, headers::at);
        OpenCall call = keys.open(caller);
        return GrpcReplies.stream(
                call,
                sink ->
                        new Recipes(own)
                                .observe(
                                        request,
                                        own.during(call, UNLIMITED),
                                        leader -> send(leader, call, sink)));
    }

    /// A failure ends the call, because a repeated watcher would go on after the lost value.
    private static boolean send(LeaderResponse leader, OpenCall call, Reply.Sink sink) {
        try {
            call.send(sink, new ArrayList<>(List.of(Message.of(GrpcFrames.framed(leader)))));
            return true;
        } catch (InterruptedException _) {
            call.close();
            throw KeyErrors.cancelled();
        } catch (ApiException failure) {
            call.fail(failure);
            throw failure;
        }
    }
}
