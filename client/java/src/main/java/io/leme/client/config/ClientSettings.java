package io.leme.client.config;

import io.leme.client.kv.ByteSequence;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// All settings of a client.
///
/// @param endpoints at least one, without duplicates
/// @param tls null if no endpoint needs it; `https` endpoints then trust the platform's authorities
/// @param userAgent precedes the user agent of gRPC
/// @param watchBufferBytes how many bytes of undelivered events one watcher may buffer before its
///   stream is no longer read; the response that exceeds the limit is still buffered whole
/// @param executor completes futures and calls listeners; null for threads of the client's own
/// @param user whose password authenticates the client; null for none
/// @param observer is notified of all calls; null for none
/// @param namespace the prefix of all keys in the store; empty for none
/// @param requestConnections see [io.leme.client.LemeClientBuilder#separateConnections]; 0 if all
///   calls share one connection
public record ClientSettings(
        List<Endpoint> endpoints,
        @Nullable TlsMaterial tls,
        Timing timing,
        EndpointPolicy policy,
        String userAgent,
        long watchBufferBytes,
        @Nullable Executor executor,
        @Nullable UserPassword user,
        @Nullable CallObserver observer,
        ByteSequence namespace,
        int requestConnections) {
    public ClientSettings {
        endpoints = List.copyOf(endpoints);
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("at least one endpoint is required");
        }
        if (endpoints.stream().distinct().count() != endpoints.size()) {
            throw new IllegalArgumentException("duplicate endpoints: " + endpoints);
        }
        if (requestConnections < 0) {
            throw new IllegalArgumentException(
                    "requestConnections is negative: " + requestConnections);
        }
        if (watchBufferBytes < 1) {
            throw new IllegalArgumentException("watchBufferBytes is below 1: " + watchBufferBytes);
        }
    }

    /// Settings with one connection to each member.
    public ClientSettings(
            List<Endpoint> endpoints,
            @Nullable TlsMaterial tls,
            Timing timing,
            EndpointPolicy policy,
            String userAgent,
            long watchBufferBytes,
            @Nullable Executor executor,
            @Nullable UserPassword user,
            @Nullable CallObserver observer,
            ByteSequence namespace) {
        this(
                endpoints,
                tls,
                timing,
                policy,
                userAgent,
                watchBufferBytes,
                executor,
                user,
                observer,
                namespace,
                0);
    }

    /// Settings without a namespace.
    public ClientSettings(
            List<Endpoint> endpoints,
            @Nullable TlsMaterial tls,
            Timing timing,
            EndpointPolicy policy,
            String userAgent,
            long watchBufferBytes,
            @Nullable Executor executor,
            @Nullable UserPassword user,
            @Nullable CallObserver observer) {
        this(
                endpoints,
                tls,
                timing,
                policy,
                userAgent,
                watchBufferBytes,
                executor,
                user,
                observer,
                ByteSequence.empty());
    }

    /// Settings without user, observer and namespace.
    public ClientSettings(
            List<Endpoint> endpoints,
            @Nullable TlsMaterial tls,
            Timing timing,
            EndpointPolicy policy,
            String userAgent,
            long watchBufferBytes,
            @Nullable Executor executor) {
        this(endpoints, tls, timing, policy, userAgent, watchBufferBytes, executor, null, null);
    }
}
