package io.leme.bench.load;

import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.util.function.LongFunction;

/// Load of unary calls of one method.
public final class UnaryLoad<Q, A> implements Load {
    private final Connections connections;
    private final MethodDescriptor<Q, A> method;
    private final LongFunction<Q> requests;
    private final Reader<A> reader;

    /// Checks a response before it counts as successful. An exception makes the request a failed
    /// one.
    @FunctionalInterface
    public interface Reader<A> {
        void read(long sequence, A answer);
    }

    public UnaryLoad(
            Connections connections, MethodDescriptor<Q, A> method, LongFunction<Q> requests) {
        this(connections, method, requests, (sequence, answer) -> {});
    }

    public UnaryLoad(
            Connections connections,
            MethodDescriptor<Q, A> method,
            LongFunction<Q> requests,
            Reader<A> reader) {
        this.connections = connections;
        this.method = method;
        this.requests = requests;
        this.reader = reader;
    }

    @Override
    public int servers() {
        return connections.servers();
    }

    @Override
    public int connectionCount() {
        return connections.size();
    }

    @Override
    public void start(int connection, long sequence, Done done) {
        send(connection, sequence, requests.apply(sequence), done);
    }

    void send(int connection, long sequence, Q request, Done done) {
        ClientCalls.asyncUnaryCall(
                connections.get(connection).newCall(method, CallOptions.DEFAULT),
                request,
                new DoneObserver<>(reader, sequence, done));
    }

    private record DoneObserver<A>(Reader<A> reader, long sequence, Done done)
            implements StreamObserver<A> {
        @Override
        public void onNext(A answer) {
            reader.read(sequence, answer);
        }

        @Override
        public void onError(Throwable cause) {
            done.failed(cause);
        }

        @Override
        public void onCompleted() {
            done.succeeded();
        }
    }
}
