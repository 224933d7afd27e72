package io.leme.client.grpc.channel;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.leme.client.error.Await;
import io.leme.client.kv.Author;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// Sends unary requests, with retries within the request timeout.
///
/// The rules are those of etcd's own client: reads are retried as long as members are unavailable,
/// writes only while they have certainly not been sent, or were turned away.
public final class UnaryCalls {
    private final ClientContext context;
    private final Duration requestTimeout;
    private volatile boolean closed;

    public UnaryCalls(ClientContext context, Duration requestTimeout) {
        this.context = context;
        this.requestTimeout = requestTimeout;
    }

    /// Sends a request that any member can answer.
    public <ReqT, RespT, T> CompletableFuture<T> call(
            MethodDescriptor<ReqT, RespT> method,
            ReqT message,
            CallKind kind,
            Author author,
            Function<RespT, T> decode) {
        return start(new UnaryRequest<>(this, method, message, kind, decode).forAuthor(author));
    }

    /// Sends a request that may be retried.
    public <ReqT, RespT, T> CompletableFuture<T> read(
            MethodDescriptor<ReqT, RespT> method, ReqT message, Function<RespT, T> decode) {
        return call(method, message, CallKind.READ, Author.NONE, decode);
    }

    /// Sends a request that is not retried once it may have reached a server.
    public <ReqT, RespT, T> CompletableFuture<T> write(
            MethodDescriptor<ReqT, RespT> method, ReqT message, Function<RespT, T> decode) {
        return call(method, message, CallKind.WRITE, Author.NONE, decode);
    }

    /// Sends a write whose response has nothing that callers need.
    public <ReqT, RespT> CompletableFuture<Void> write(
            MethodDescriptor<ReqT, RespT> method, ReqT message) {
        return write(method, message, UnaryCalls::discard);
    }

    /// Decodes a response that has nothing that callers need.
    @SuppressWarnings("NullAway") // Void has no other value.
    public static Void discard(Object response) {
        return null;
    }

    /// Sends a request that any member can answer, and waits for the response, which the calling
    /// thread decodes.
    ///
    /// @throws io.leme.client.error.StoreException as [Await#answer]
    public <ReqT, RespT, T> T await(
            MethodDescriptor<ReqT, RespT> method,
            ReqT message,
            CallKind kind,
            Author author,
            Function<RespT, T> decode) {
        UnaryRequest<ReqT, RespT, RespT> request =
                new UnaryRequest<>(this, method, message, kind, response -> response);
        return request.decoded(
                Await.answer(start(request.forAuthor(author).forWaitingThread())), decode);
    }

    /// Sends the request of another client. The future completes on a network thread.
    ///
    /// @param waits false if the request fails at once while there is no connection or no leader
    public <ReqT, RespT> CompletableFuture<RespT> relay(
            MethodDescriptor<ReqT, RespT> method,
            ReqT message,
            CallKind kind,
            Metadata headers,
            boolean waits) {
        UnaryRequest<ReqT, RespT, RespT> request =
                new UnaryRequest<>(this, method, message, kind, response -> response);
        request.withHeaders(headers).forWaitingThread();
        return start(waits ? request : request.withoutWaiting());
    }

    /// Sends a request to this member only, in one attempt.
    public <ReqT, RespT, T> CompletableFuture<T> callMember(
            EndpointChannel member,
            MethodDescriptor<ReqT, RespT> method,
            ReqT message,
            Function<RespT, T> decode) {
        return callMember(member, method, message, decode, requestTimeout);
    }

    /// The same, with another timeout than that of requests.
    public <ReqT, RespT, T> CompletableFuture<T> callMember(
            EndpointChannel member,
            MethodDescriptor<ReqT, RespT> method,
            ReqT message,
            Function<RespT, T> decode,
            Duration timeout) {
        return start(
                new UnaryRequest<>(this, method, message, CallKind.READ, decode, timeout)
                        .forMember(member));
    }

    private <ReqT, RespT, T> CompletableFuture<T> start(UnaryRequest<ReqT, RespT, T> request) {
        if (closed) {
            return CompletableFuture.failedFuture(StoreExceptions.closed());
        }
        return request.start();
    }

    /// Fails requests that start from now on. Requests in flight fail when their connections close.
    public void close() {
        closed = true;
    }

    boolean isClosed() {
        return closed;
    }

    public ClientContext context() {
        return context;
    }

    public Duration requestTimeout() {
        return requestTimeout;
    }
}
