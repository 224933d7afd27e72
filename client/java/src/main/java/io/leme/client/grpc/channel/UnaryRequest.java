package io.leme.client.grpc.channel;

import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptors;
import io.grpc.ClientStreamTracer;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.kv.Author;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// One unary request, and its attempts one after the other.
///
/// Attempts end on network threads, backoffs on the timer thread. Only one of them runs at a time,
/// and each passes the state to the next.
///
/// @param <ReqT> the request message
/// @param <RespT> the response message
/// @param <T> the result that the caller gets
final class UnaryRequest<ReqT, RespT, T> {
    /// A signed token is outdated by each change of a user or role, and these often come in a row.
    private static final int MAX_LOGINS = 10;

    private final UnaryCalls calls;
    private final MethodDescriptor<ReqT, RespT> method;
    private final ReqT message;
    private final CallKind kind;
    private final Function<RespT, T> decode;
    private final ResultFuture<T> result;
    private final Backoff backoff;
    private final long deadlineNanos;
    private EndpointChannel member;
    private boolean oneMember;
    private boolean awaited;
    private boolean immediate;

    private @Nullable Metadata headers;
    private int logins;
    private int failures;
    private @Nullable StoreException lastFailure;

    UnaryRequest(
            UnaryCalls calls,
            MethodDescriptor<ReqT, RespT> method,
            ReqT message,
            CallKind kind,
            Function<RespT, T> decode) {
        this(calls, method, message, kind, decode, calls.requestTimeout());
    }

    UnaryRequest(
            UnaryCalls calls,
            MethodDescriptor<ReqT, RespT> method,
            ReqT message,
            CallKind kind,
            Function<RespT, T> decode,
            Duration timeout) {
        this.calls = calls;
        this.method = method;
        this.message = message;
        this.kind = kind;
        this.decode = decode;
        this.backoff = calls.context().newBackoff();
        this.deadlineNanos = calls.context().now() + timeout.toNanos();
        this.result = new ResultFuture<>(calls.context(), kind, deadlineNanos);
        this.member = calls.context().pool().first();
    }

    /// Sends the request to this member only, in one attempt.
    UnaryRequest<ReqT, RespT, T> forMember(EndpointChannel only) {
        member = only;
        oneMember = true;
        return this;
    }

    /// Only a write carries an author.
    UnaryRequest<ReqT, RespT, T> forAuthor(Author passedOn) {
        if (kind == CallKind.WRITE && !passedOn.equals(Author.NONE)) {
            headers = AuthorHeader.with(passedOn, new Metadata());
        }
        return this;
    }

    UnaryRequest<ReqT, RespT, T> withHeaders(Metadata more) {
        headers = more;
        return this;
    }

    /// Completes the future on the network thread, because its only use is that a thread waits for
    /// it: the executor would have to wake a thread that only wakes the other one. So would gRPC's
    /// own, for a store in this process.
    UnaryRequest<ReqT, RespT, T> forWaitingThread() {
        awaited = true;
        return this;
    }

    /// Fails the request, in one attempt, instead of letting it wait for a connection or a leader.
    UnaryRequest<ReqT, RespT, T> withoutWaiting() {
        immediate = true;
        return this;
    }

    CompletableFuture<T> start() {
        attempt();
        return result;
    }

    private void attempt() {
        if (result.isDone()) {
            // Cancelled during a backoff. A write must not be sent after its caller has gone on.
            return;
        }
        if (calls.isClosed()) {
            fail(StoreExceptions.closed());
            return;
        }
        SentHeadersTracer tracer = new SentHeadersTracer();
        try {
            send(tracer);
        } catch (LinkageError error) {
            onFailure(Status.INTERNAL.withCause(error), tracer.isSent());
        }
    }

    private void send(SentHeadersTracer tracer) {
        CallOptions options =
                CallOptions.DEFAULT
                        .withStreamTracerFactory(tracer)
                        .withDeadlineAfter(nanosLeft(), TimeUnit.NANOSECONDS);
        if (oneMember) {
            options = options.withOption(ClusterPin.EXEMPT, true);
        }
        if (method.getResponseMarshaller() instanceof ResponseLimit<?> limit) {
            options = options.withMaxInboundMessageSize(limit.maxBytes());
        }
        ManagedChannel channel = member.channelFor(Objects.requireNonNull(message));
        if (immediate && channel.getState(true) != ConnectivityState.READY) {
            fail(new StoreException(ErrorFamily.NOT_NOW, ErrorCode.UNAVAILABLE, "not connected"));
            return;
        }
        Channel calling = immediate ? RequireLeaderHeader.on(channel) : channel;
        if (headers != null) {
            calling =
                    ClientInterceptors.intercept(
                            calling, MetadataUtils.newAttachHeadersInterceptor(headers));
        }
        ClientCall<ReqT, RespT> call =
                calling.newCall(method, awaited ? options.withExecutor(Runnable::run) : options);
        ResponseObserver observer = new ResponseObserver(member, tracer);
        if (oneMember || calls.context().pool().members().size() == 1) {
            ClientCalls.asyncUnaryCall(call, message, observer);
        } else {
            member.calls().send(call, message, observer);
        }
        // Added afterwards, because gRPC throws if a call is cancelled while it is being sent.
        var unused =
                result.whenComplete((value, failure) -> {
                    if (result.isAbandoned()) {
                        call.cancel("cancelled by the caller", null);
                    }
                });
    }

    private long nanosLeft() {
        return deadlineNanos - calls.context().now();
    }

    private void onFailure(Status status, boolean sent) {
        if (result.isDone()) {
            return;
        }
        StoreException failure = StoreExceptions.of(status, kind, sent, member);
        if (failure.code() == ErrorCode.UNAVAILABLE) {
            calls.context().monitor().onUnavailable();
        }
        if (calls.isClosed() && failure.family() == ErrorFamily.NOT_NOW) {
            fail(StoreExceptions.closed());
        } else if (logins < MAX_LOGINS && calls.context().renewsToken(failure)) {
            // The store has not looked at the request itself, also where it was sent.
            logins++;
            attempt();
        } else if (!oneMember && !immediate && mayRetry(failure, sent)) {
            retry(failure);
        } else {
            fail(moreSpecific(failure));
        }
    }

    /// Prefers the previous failure over a timeout of the last attempt, because it names the cause.
    private StoreException moreSpecific(StoreException failure) {
        boolean timedOut =
                failure.code() == ErrorCode.DEADLINE_EXCEEDED
                        && failure.family() == ErrorFamily.NOT_NOW;
        StoreException previous = lastFailure;
        return timedOut && previous != null ? previous : failure;
    }

    private boolean mayRetry(StoreException failure, boolean sent) {
        if (kind == CallKind.WRITE && sent) {
            return false;
        }
        return failure.code() == ErrorCode.UNAVAILABLE || failure.is(ErrorReason.LEARNER);
    }

    /// Tries every other member at once, and pauses after each round of all members.
    private void retry(StoreException failure) {
        failures++;
        lastFailure = failure;
        member = calls.context().pool().after(member);
        boolean roundEnded = failures % calls.context().pool().members().size() == 0;
        long delayMillis = roundEnded ? backoff.nextMillis() : 0;
        if (nanosLeft() <= TimeUnit.MILLISECONDS.toNanos(delayMillis)) {
            fail(failure);
            return;
        }
        if (!calls.context().schedule(delayMillis, this::attempt)) {
            fail(StoreExceptions.closed());
        }
    }

    private void succeed(RespT response) {
        complete(() -> {
            try {
                result.complete(decoded(response, decode));
            } catch (StoreException refused) {
                result.completeExceptionally(refused);
            }
        });
    }

    private void complete(Runnable completion) {
        if (awaited) {
            completion.run();
        } else {
            result.deliver(completion);
        }
    }

    /// @throws StoreException if the response is an error, or can't be decoded
    <R> R decoded(RespT response, Function<RespT, R> decoder) {
        try {
            return decoder.apply(response);
        } catch (StoreException refused) {
            throw refused;
        } catch (RuntimeException | LinkageError unreadable) {
            throw decodingFailed(unreadable);
        }
    }

    private StoreException decodingFailed(Throwable cause) {
        ErrorFamily family =
                kind == CallKind.READ ? ErrorFamily.BROKEN : ErrorFamily.UNKNOWN_OUTCOME;
        return new StoreException(
                family, ErrorCode.INTERNAL, member + ": the response cannot be decoded", cause);
    }

    private void fail(StoreException failure) {
        complete(() -> result.completeExceptionally(failure));
    }

    /// Receives the result of one attempt, on a network thread.
    private final class ResponseObserver implements StreamObserver<RespT> {
        private final EndpointChannel endpoint;
        private final SentHeadersTracer tracer;
        private @Nullable RespT response;

        ResponseObserver(EndpointChannel endpoint, SentHeadersTracer tracer) {
            this.endpoint = endpoint;
            this.tracer = tracer;
        }

        @Override
        public void onNext(RespT message) {
            response = message;
        }

        @Override
        public void onError(Throwable thrown) {
            Status status = Status.fromThrowable(thrown);
            boolean abandoned = status.equals(OpenCalls.ABANDONED);
            boolean sent = abandoned ? tracer.isQueued() : tracer.isSent();
            onFailure(status, sent && !StoreExceptions.isTurnedAway(status));
        }

        @Override
        public void onCompleted() {
            RespT received = response;
            if (received == null) {
                String text = endpoint + " ended the call without a response";
                onFailure(Status.UNAVAILABLE.withDescription(text), tracer.isSent());
            } else {
                succeed(received);
            }
        }
    }

    /// Records whether the headers of one call were written to the connection. Until then no server
    /// can have acted on the call, because nothing else of it is sent before them.
    static final class SentHeadersTracer extends ClientStreamTracer.Factory {
        private volatile boolean sent;
        private volatile boolean queued;

        /// Whether a connection has taken the call. If that connection is congested and stays open,
        /// it may still write the call after it was cancelled.
        boolean isQueued() {
            return queued;
        }

        boolean isSent() {
            return sent;
        }

        @Override
        public ClientStreamTracer newClientStreamTracer(
                ClientStreamTracer.StreamInfo info, Metadata headers) {
            return new ClientStreamTracer() {
                @Override
                public void streamCreated(Attributes transport, Metadata sentHeaders) {
                    queued = true;
                }

                @Override
                public void outboundHeaders() {
                    sent = true;
                }
            };
        }
    }
}
