package io.leme.testbed.load;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.leme.testbed.load.Load.Done;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/// Creates loads of gRPC calls with one request each.
public final class GrpcLoad {
    private GrpcLoad() {}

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
        return of(
                connections,
                (channel, sequence, done) ->
                        send(channel, method, requests.apply(sequence), reader, done));
    }

    public static Load of(Connections connections, Caller caller) {
        return new Load.SentBy(
                connections.size(),
                connections.servers(),
                (connection, i, done) -> caller.call(connections.get(connection), i, done));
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
