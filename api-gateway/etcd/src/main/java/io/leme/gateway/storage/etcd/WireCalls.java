package io.leme.gateway.storage.etcd;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.leme.client.LemeClient;
import io.leme.client.error.StoreException;
import io.leme.client.grpc.GrpcKv;
import io.leme.client.grpc.channel.CallKind;
import io.leme.client.grpc.channel.ResponseLimit;
import io.leme.client.grpc.channel.UnaryCalls;
import io.leme.client.kv.Author;
import io.leme.wire.space.Space;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;

/// The unary calls of the store in etcd's own messages, for requests that arrive as such. The
/// futures complete on the network thread, or on a thread of a member in this process.
///
/// Threads: any.
public final class WireCalls {
    private static final Metadata.Key<byte[]> SPACE =
            Metadata.Key.of("leme-space-bin", Metadata.BINARY_BYTE_MARSHALLER);

    private final UnaryCalls calls;
    private final Metadata headers = new Metadata();

    public WireCalls(LemeClient client) {
        this(((GrpcKv) client.kv()).calls());
    }

    private WireCalls(UnaryCalls calls) {
        this.calls = calls;
    }

    /// The same calls, for which the store checks the limits of a key space.
    public WireCalls in(Space space) {
        var copy = new WireCalls(calls);
        copy.headers.put(SPACE, space.toByteArray());
        return copy;
    }

    /// @param waits false if the call fails at once while there is no connection or no leader
    public <Q, R> CompletableFuture<R> read(
            MethodDescriptor<Q, R> method, Q request, boolean waits) {
        return calls.relay(method, request, CallKind.READ, Author.NONE, headers, waits);
    }

    /// Like [#read] for a request that is never sent twice.
    public <Q, R> CompletableFuture<R> write(
            MethodDescriptor<Q, R> method, Q request, Author author, boolean waits) {
        return calls.relay(method, request, CallKind.WRITE, author, headers, waits);
    }

    /// See [ResponseLimit].
    public static <Q, R> MethodDescriptor<Q, R> limited(
            MethodDescriptor<Q, R> method, int maxBytes, IntPredicate admits) {
        return ResponseLimit.of(method, maxBytes, admits);
    }

    /// The size of the response, if the call has failed for the limit of [#limited].
    public static OptionalLong exceededBy(StoreException failure, int maxBytes) {
        return ResponseLimit.exceededBy(failure, maxBytes);
    }
}
