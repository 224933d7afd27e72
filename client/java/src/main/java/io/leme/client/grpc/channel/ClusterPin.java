package io.leme.client.grpc.channel;

import io.grpc.Attributes;
import io.grpc.CallCredentials;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.CompositeCallCredentials;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.leme.client.config.ClientSettings;
import io.leme.client.config.Endpoint;
import io.leme.client.error.ErrorReason;
import io.leme.wire.rpc.ClusterGrpc;
import io.leme.wire.rpc.MemberListRequest;
import io.leme.wire.rpc.MemberListResponse;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a client with several endpoints on one cluster: that of the first member to answer.
///
/// Each new connection is asked for its cluster ID before it carries a call. The check has the form
/// of call credentials, because gRPC applies those once it has chosen the connection, and before it
/// sends anything.
///
/// Thread-safe.
final class ClusterPin {
    /// Marks a call that any cluster may answer, because its caller has named the endpoint.
    static final CallOptions.Key<Boolean> EXEMPT =
            CallOptions.Key.createWithDefault("any cluster", false);

    private static final Logger LOG = LoggerFactory.getLogger(ClusterPin.class);
    private static final long UNKNOWN = 0;
    private static final Set<Status.Code> TEMPORARY =
            Set.of(
                    Status.Code.UNAVAILABLE,
                    Status.Code.DEADLINE_EXCEEDED,
                    Status.Code.CANCELLED,
                    Status.Code.INTERNAL,
                    Status.Code.RESOURCE_EXHAUSTED);

    private final ClientSettings settings;
    private final Map<Endpoint, Long> reported = new HashMap<>();

    /// The endpoints that have served the pinned cluster.
    private final Set<Endpoint> served = new HashSet<>();

    private volatile long pinned = UNKNOWN;

    ClusterPin(ClientSettings settings) {
        this.settings = settings;
    }

    ClientInterceptor interceptor(Endpoint endpoint) {
        return new EndpointCheck(endpoint);
    }

    /// A cluster replaces the pinned one if it has most endpoints, and one of them has served the
    /// pinned one. A restore or a move behind the same addresses looks like this; a wrong endpoint
    /// and a member that has lost its data do not.
    private synchronized void record(Endpoint endpoint, long id) {
        Long before = reported.put(endpoint, id);
        List<Endpoint> same =
                reported.keySet().stream()
                        .filter(each -> Objects.equals(reported.get(each), id))
                        .toList();
        if (pinned != UNKNOWN && pinned != id) {
            if (same.size() * 2 <= settings.endpoints().size()
                    || Collections.disjoint(same, served)) {
                if (!Objects.equals(before, id)) {
                    LOG.warn("{}", refusal(endpoint, id));
                }
                return;
            }
            LOG.warn(
                    "the cluster {} has replaced {} at {}",
                    Long.toHexString(id),
                    Long.toHexString(pinned),
                    same);
            served.clear();
        }
        pinned = id;
        served.addAll(same);
    }

    private String refusal(Endpoint endpoint, long id) {
        return "%s is not used, because it belongs to the cluster %x and not to %x"
                .formatted(endpoint, id, pinned);
    }

    /// The answer of one connection, which is known by its attributes.
    private record ConnectionCluster(Attributes connection, CompletableFuture<Long> id) {}

    private final class EndpointCheck implements ClientInterceptor {
        private final Endpoint endpoint;
        private final AtomicReference<ConnectionCluster> latest =
                new AtomicReference<>(
                        new ConnectionCluster(Attributes.EMPTY, new CompletableFuture<>()));

        EndpointCheck(Endpoint endpoint) {
            this.endpoint = endpoint;
        }

        @Override
        public <ReqT, RespT> ClientCall<ReqT, RespT> interceptCall(
                MethodDescriptor<ReqT, RespT> method, CallOptions options, Channel next) {
            if (options.getOption(EXEMPT)) {
                return next.newCall(method, options);
            }
            CallCredentials check =
                    new CallCredentials() {
                        @Override
                        public void applyRequestMetadata(
                                RequestInfo request, Executor executor, MetadataApplier applier) {
                            var unused =
                                    clusterOf(request.getTransportAttrs(), next)
                                            .whenComplete(
                                                    (id, failure) -> admit(id, failure, applier));
                        }
                    };
            CallCredentials token = options.getCredentials();
            return next.newCall(
                    method,
                    options.withCallCredentials(
                            token == null ? check : new CompositeCallCredentials(check, token)));
        }

        private void admit(
                Long id, @Nullable Throwable failure, CallCredentials.MetadataApplier applier) {
            if (failure != null) {
                Status status = Status.fromThrowable(failure);
                applier.fail(
                        Status.UNAVAILABLE
                                .withDescription(status.getDescription())
                                .withCause(status.getCause()));
            } else if (id == UNKNOWN || id == pinned) {
                applier.apply(new Metadata());
            } else {
                applier.fail(Status.UNAVAILABLE.withDescription(refusal(endpoint, id)));
            }
        }

        @SuppressWarnings("ReferenceEquality") // Two connections may have equal attributes.
        private CompletableFuture<Long> clusterOf(Attributes connection, Channel channel) {
            ConnectionCluster known = latest.get();
            if (known.connection() == connection && !known.id().isCompletedExceptionally()) {
                return known.id();
            }
            var asked = new ConnectionCluster(connection, new CompletableFuture<>());
            if (!latest.compareAndSet(known, asked)) {
                return clusterOf(connection, channel);
            }
            // Other calls wait for the answer too, so it must not end with this one's context.
            Context.ROOT.run(() -> ask(channel, asked.id()));
            return asked.id();
        }

        /// A member lists the others without a leader and without its disk.
        private void ask(Channel channel, CompletableFuture<Long> result) {
            ClusterGrpc.newStub(channel)
                    .withDeadlineAfter(
                            settings.timing().requestTimeout().toNanos(), TimeUnit.NANOSECONDS)
                    .memberList(
                            MemberListRequest.getDefaultInstance(),
                            new ClusterIdObserver(endpoint, result));
        }
    }

    private final class ClusterIdObserver implements StreamObserver<MemberListResponse> {
        private final Endpoint endpoint;
        private final CompletableFuture<Long> result;

        ClusterIdObserver(Endpoint endpoint, CompletableFuture<Long> result) {
            this.endpoint = endpoint;
            this.result = result;
        }

        @Override
        public void onNext(MemberListResponse response) {
            long id = response.getHeader().getClusterId();
            if (id != UNKNOWN) {
                record(endpoint, id);
            }
            result.complete(id);
        }

        /// A member that refuses to tell, as one does that wants a password, is used unchecked.
        @Override
        public void onError(Throwable failure) {
            Status status = Status.fromThrowable(failure);
            boolean learner = ErrorReason.LEARNER.text().equals(status.getDescription());
            if (status.getCause() != null || (TEMPORARY.contains(status.getCode()) && !learner)) {
                result.completeExceptionally(failure);
            } else {
                result.complete(UNKNOWN);
            }
        }

        @Override
        public void onCompleted() {
            result.complete(UNKNOWN);
        }
    }
}
