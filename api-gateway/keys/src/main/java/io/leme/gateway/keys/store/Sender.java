package io.leme.gateway.keys.store;

import io.grpc.MethodDescriptor;
import java.util.concurrent.CompletableFuture;

/// How one request calls the store. Work on keys is written once against this. A request with a
/// thread waits in each method, and gets futures that are complete. On an event loop nothing waits:
/// whatever would have to fails as unavailable, and has changed nothing.
public interface Sender {
    /// Sends a request that changes nothing, and reserves memory for a large response.
    <Q, R> CompletableFuture<R> read(MethodDescriptor<Q, R> method, Q request);

    <Q, R> CompletableFuture<R> write(MethodDescriptor<Q, R> method, Q request);

    /// Reserves memory for the response of the next write, which can't be repeated with more.
    void reserve(long bytes);

    /// Whether the work may do what takes a thread.
    boolean mayWait();
}
