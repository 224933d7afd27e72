package io.leme.gateway.keys.grpc;

import io.leme.gateway.keys.space.KeyRight;
import io.leme.gateway.keys.space.NamespaceKeys;
import io.leme.gateway.keys.store.KeyCalls;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/// A decoded call that needs no thread.
///
/// @param rights all that it needs; the first gives it its seat and its metrics
/// @param bytes the memory that its message takes
/// @param action returns the framed response, without the bytes that it has appended to the call
record LoopRequest(
        List<KeyRight> rights,
        long bytes,
        BiFunction<NamespaceKeys, KeyCalls.Immediate, CompletableFuture<byte[]>> action) {}
