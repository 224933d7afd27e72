package io.leme.store.follow;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.leme.store.apply.Applier;
import io.leme.store.command.FollowState;
import io.leme.store.config.FollowSettings;
import io.leme.store.consensus.ReadIndex;
import io.leme.store.rpc.ClientPort;
import io.leme.store.rpc.call.Staleness;
import io.leme.store.rpc.convert.ResponseHeaderFactory;
import io.leme.store.service.CallerAuthenticator;
import io.leme.wire.follow.FollowStatusRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Adds what following needs to the client port.
///
/// @param follower empty on a member without `--follow`
/// @param writer the value of `--writer-identity`
public record FollowerExtension(
        Optional<Follower> follower,
        Applier state,
        ReadIndex readIndex,
        CallerAuthenticator callers,
        Optional<String> writer)
        implements ClientPort.Extension {
    @Override
    public List<ServerServiceDefinition> apply(
            List<ServerServiceDefinition> services, ResponseHeaderFactory headers) {
        List<ServerServiceDefinition> all = new ArrayList<>(services);
        ServerServiceDefinition own = new FollowService(this, headers).bindService();
        if (follower.isPresent()) {
            Replica replica = follower.get().replica;
            var certificates =
                    new CertificateGuard(
                            replica.parts.settings().member(),
                            replica.settings,
                            replica.parts.ticker());
            var forwarding =
                    new ForwardingInterceptor(
                            replica,
                            follower.get().router,
                            follower.get()::hasData,
                            callers,
                            headers,
                            certificates);
            all.replaceAll(service -> ServerInterceptors.intercept(service, forwarding));
            own = ServerInterceptors.intercept(own, new CommandGuard(certificates));
        }
        all.add(own);
        return all;
    }

    private record CommandGuard(CertificateGuard certificates) implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata metadata, ServerCallHandler<Q, A> next) {
            return certificates.guard(
                    call,
                    next.startCall(call, metadata),
                    request -> !(request instanceof FollowStatusRequest));
        }
    }

    /// The gateway of `leme up --follow` needs its watches to serve the copy, and warns its clients
    /// itself.
    @Override
    public Staleness staleness() {
        if (follower.isEmpty()) {
            return Staleness.CURRENT;
        }
        Replica replica = follower.get().replica;
        // Asked in any phase, so that it knows when the following began.
        boolean behind = replica.freshness.isBehind();
        FollowState now = replica.state();
        if (!now.isFollower() || replica.settings.mode() == FollowSettings.Mode.VIEW) {
            return Staleness.CURRENT;
        }
        if (replica.outdatedUsers.areOutdated()) {
            return Staleness.USERS_OUTDATED;
        }
        return behind
                        || !now.isCurrentCopy()
                        || follower.get().monitor.isFencedByOther()
                        || !state.alarms().isEmpty()
                ? Staleness.BEHIND
                : Staleness.CURRENT;
    }
}
