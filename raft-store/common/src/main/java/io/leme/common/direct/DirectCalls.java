package io.leme.common.direct;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/// The unary methods of an in-process server, without gRPC's client, transport and server, which
/// cost more than a put. Its interceptors and services see no difference. A stream that answers one
/// request with one response, as that of renewals does, can be called too.
///
/// Threads: any.
public interface DirectCalls {
    /// The running servers, by the names that they have in gRPC's in-process transport.
    Map<String, DirectCalls> SERVERS = new ConcurrentHashMap<>();

    /// Starts a call on this thread. Cancelling the future cancels it.
    ///
    /// @param headers are not changed
    /// @return completes on a thread of the server; fails with an [io.grpc.StatusException]
    <Q, R> CompletableFuture<R> call(MethodDescriptor<Q, R> method, Q request, Metadata headers);
}
