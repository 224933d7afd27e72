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
        ByteSequence namespace) {
    public ClientSettings {
        endpoints = List.copyOf(endpoints);
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("at least one endpoint is required");
        }
        if (endpoints.stream().distinct().count() != endpoints.size()) {
            throw new IllegalArgumentException("duplicate endpoints: " + endpoints);
        }
        if (watchBufferBytes < 1) {
            throw new IllegalArgumentException("watchBufferBytes is below 1: " + watchBufferBytes);
        }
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
