package io.leme.gateway.storage.etcd;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.leme.client.LemeClient;
import io.leme.client.config.Endpoint;
import io.leme.client.error.StoreException;
import io.leme.client.grpc.GrpcKv;
import io.leme.client.grpc.channel.AuthorHeader;
import io.leme.client.grpc.channel.CallKind;
import io.leme.client.grpc.channel.EndpointChannel;
import io.leme.client.grpc.channel.RequireLeaderHeader;
import io.leme.client.grpc.channel.ResponseLimit;
import io.leme.client.grpc.channel.StoreExceptions;
import io.leme.client.grpc.channel.UnaryCalls;
import io.leme.client.kv.Author;
import io.leme.common.direct.DirectCalls;
import io.leme.wire.space.Space;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// The unary calls of the store in etcd's own messages, for requests that arrive as such. The
/// futures complete on the network thread, or on a thread of a member in this process.
///
/// Threads: any.
public final class WireCalls {
    private static final Metadata.Key<byte[]> SPACE =
            Metadata.Key.of("leme-space-bin", Metadata.BINARY_BYTE_MARSHALLER);

    private static final Metadata.Key<String> USER_AGENT =
            Metadata.Key.of("user-agent", Metadata.ASCII_STRING_MARSHALLER);

    private final UnaryCalls calls;
    private final Metadata headers = new Metadata();
    private final Metadata directHeaders = RequireLeaderHeader.create();

    /// Null unless the store is one member in this process.
    private final @Nullable EndpointChannel local;

    public WireCalls(LemeClient client) {
        this(((GrpcKv) client.kv()).calls());
    }

    private WireCalls(UnaryCalls calls) {
        this.calls = calls;
        directHeaders.put(USER_AGENT, "leme-gateway");
        List<EndpointChannel> members = calls.context().pool().members();
        this.local =
                members.size() == 1
                                && members.getFirst().endpoint().security()
                                        == Endpoint.Security.IN_PROCESS
                        ? members.getFirst()
                        : null;
    }

    /// The same calls, for which the store checks the limits of a key space.
    public WireCalls in(Space space) {
        var copy = new WireCalls(calls);
        copy.headers.put(SPACE, space.toByteArray());
        copy.directHeaders.merge(copy.headers);
        return copy;
    }

    /// Whether a call that does not wait skips gRPC's transport, its timer and its retries.
    public boolean isDirect() {
        return local != null;
    }

    /// @param waits false if the call fails at once while there is no connection or no leader
    public <Q, R> CompletableFuture<R> read(
            MethodDescriptor<Q, R> method, Q request, boolean waits) {
        return send(method, request, CallKind.READ, Author.NONE, waits);
    }

    /// Like [#read] for a request that is never sent twice.
    public <Q, R> CompletableFuture<R> write(
            MethodDescriptor<Q, R> method, Q request, Author author, boolean waits) {
        return send(method, request, CallKind.WRITE, author, waits);
    }

    /// Reads from the in-process member. The response marshaller runs on that member's thread,
    /// while the response is produced.
    ///
    /// @return empty if no member runs in this process
    public <Q, R> Optional<CompletableFuture<R>> readDirectly(
            MethodDescriptor<Q, R> method, Q request) {
        return Optional.ofNullable(sendDirectly(method, request, CallKind.READ, Author.NONE));
    }

    private <Q, R> CompletableFuture<R> send(
            MethodDescriptor<Q, R> method, Q request, CallKind kind, Author author, boolean waits) {
        CompletableFuture<R> direct = waits ? null : sendDirectly(method, request, kind, author);
        return direct != null
                ? direct
                : calls.relay(method, request, kind, with(author, headers), waits);
    }

    private static Metadata with(Author author, Metadata others) {
        return author.equals(Author.NONE) ? others : AuthorHeader.with(author, others);
    }

    private <Q, R> @Nullable CompletableFuture<R> sendDirectly(
            MethodDescriptor<Q, R> method, Q request, CallKind kind, Author author) {
        EndpointChannel member = local;
        DirectCalls direct =
                member == null ? null : DirectCalls.SERVERS.get(member.endpoint().host());
        if (member == null || direct == null) {
            return null;
        }
        CompletableFuture<R> call = direct.call(method, request, with(author, directHeaders));
        CompletableFuture<R> result =
                call.exceptionallyCompose(failure -> {
                    Status status = Status.fromThrowable(failure);
                    return CompletableFuture.failedFuture(
                            StoreExceptions.of(
                                    status, kind, !StoreExceptions.isTurnedAway(status), member));
                });
        var _ =
                result.whenComplete((_, _) -> {
                    if (result.isCancelled()) {
                        call.cancel(false);
                    }
                });
        return result;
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
