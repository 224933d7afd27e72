package io.leme.client.grpc.channel;

import io.grpc.ClientCall;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The calls that wait for one member, and that another member could serve. Thread-safe.
///
/// The age of a request is counted in checks of the [EndpointMonitor], so that sending one reads no
/// clock and starts no timer.
public final class OpenCalls {
    /// How a call ends if the client leaves its member.
    public static final Status ABANDONED =
            Status.UNAVAILABLE.withDescription("the member makes no progress, while another does");

    private static final int CHECKS_UNTIL_LATE = 2;
    private static final int CHECKS_UNTIL_ABANDONED = 4;

    private final Set<Movable> streams = ConcurrentHashMap.newKeySet();
    private final Set<OpenRequest<?>> requests = ConcurrentHashMap.newKeySet();

    /// A stream that can continue on another member.
    public interface Movable {
        /// Cancels the call and reconnects. Does nothing if the call has ended.
        void move();
    }

    public void add(Movable stream) {
        streams.add(stream);
    }

    public void remove(Movable stream) {
        streams.remove(stream);
    }

    /// Starts a unary call, which may end with [#ABANDONED].
    <ReqT, RespT> void send(
            ClientCall<ReqT, RespT> call, ReqT message, StreamObserver<RespT> observer) {
        var request = new OpenRequest<>(call, Objects.requireNonNull(message), observer);
        // Added afterwards, because gRPC throws if a call is cancelled while it is being sent.
        ClientCalls.asyncUnaryCall(call, message, request);
        requests.add(request);
        if (request.ended) {
            requests.remove(request);
        }
    }

    boolean isEmpty() {
        return streams.isEmpty() && requests.isEmpty();
    }

    void countCheck() {
        requests.forEach(request -> request.checks++);
    }

    /// A probe for the key of a read that is late, if there is one.
    Optional<ReadProbe> probeForLateRead() {
        return requests.stream()
                .filter(request -> request.checks >= CHECKS_UNTIL_LATE)
                .flatMap(request -> ReadProbe.imitating(request.message).stream())
                .findAny();
    }

    void moveStreams() {
        streams.forEach(Movable::move);
    }

    /// Spares recent requests, because a cancelled write has an unknown outcome.
    void abandonRequests() {
        requests.stream()
                .filter(request -> request.checks >= CHECKS_UNTIL_ABANDONED)
                .forEach(OpenRequest::abandon);
    }

    private final class OpenRequest<RespT> implements StreamObserver<RespT> {
        private final ClientCall<?, RespT> call;
        private final Object message;
        private final StreamObserver<RespT> observer;
        private volatile boolean ended;
        private volatile boolean abandoned;

        /// Belongs to the timer thread.
        private int checks;

        OpenRequest(ClientCall<?, RespT> call, Object message, StreamObserver<RespT> observer) {
            this.call = call;
            this.message = message;
            this.observer = observer;
        }

        void abandon() {
            abandoned = true;
            call.cancel(ABANDONED.getDescription(), null);
        }

        @Override
        public void onNext(RespT response) {
            observer.onNext(response);
        }

        @Override
        public void onError(Throwable thrown) {
            end();
            boolean cancelled = Status.fromThrowable(thrown).getCode() == Status.Code.CANCELLED;
            observer.onError(abandoned && cancelled ? ABANDONED.asRuntimeException() : thrown);
        }

        @Override
        public void onCompleted() {
            end();
            observer.onCompleted();
        }

        private void end() {
            ended = true;
            requests.remove(this);
        }
    }
}
