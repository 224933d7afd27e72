package io.leme.testbed.load;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/// Load of gRPC calls with one request each.
public record GrpcLoad(Connections connections, Caller caller) implements Load {

    /// Starts the call with this number, usually by [#send].
    public interface Caller {
        void call(Channel channel, long sequence, Done done);
    }

    public static <Q, A> Load of(
            Connections connections, MethodDescriptor<Q, A> method, LongFunction<Q> requests) {
        return of(connections, method, requests, _ -> {});
    }

    /// @param reader checks a response; an exception makes the request a failed one
    public static <Q, A> Load of(
            Connections connections,
            MethodDescriptor<Q, A> method,
            LongFunction<Q> requests,
            Consumer<A> reader) {
        return new GrpcLoad(
                connections,
                (channel, sequence, done) ->
                        send(channel, method, requests.apply(sequence), reader, done));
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
        caller.call(connections.get(connection), sequence, done);
    }

    public static <Q, A> void send(
            Channel channel,
            MethodDescriptor<Q, A> method,
            Q request,
            Consumer<A> reader,
            Done done) {
        var call = channel.newCall(method, CallOptions.DEFAULT);
        if (method.getType().serverSendsOneMessage()) {
            ClientCalls.asyncUnaryCall(call, request, new DoneObserver<>(reader, done));
        } else {
            ClientCalls.asyncServerStreamingCall(call, request, new DoneObserver<>(reader, done));
        }
    }

    private record DoneObserver<A>(Consumer<A> reader, Done done) implements StreamObserver<A> {
        @Override
        public void onNext(A answer) {
            reader.accept(answer);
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
