package io.leme.store.consensus.ratis.patch;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.Channel;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ClientInterceptor;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import org.apache.ratis.thirdparty.io.grpc.InternalConfigurator;
import org.apache.ratis.thirdparty.io.grpc.InternalConfiguratorRegistry;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor.MethodType;
import org.apache.ratis.thirdparty.io.grpc.Status;

/// Passes the acknowledgements of followers to Ratis on the event loop that has read them.
///
/// Ratis 3.3.0 hands every reply to another thread and has no setting for that. This class is
/// installed in the copy of gRPC that Ratis brings along, for all channels of that copy.
///
/// All other events of Ratis' streams are passed in order on a platform thread of their own,
/// because they may block an event loop for ever:
///
/// - On a connection that is down a stream ends while it is being opened. Ratis' appender would get
///   that event in the middle of opening the stream, and wait for the dead stream.
/// - After a refusal Ratis waits for its appender, which may be reading old entries from disk.
///
/// Requests for votes wait for a connection: a member that starts a little later votes as soon as
/// it can, and not in the next election.
///
/// Test: `InlineAcknowledgementsTest`.
public final class InlineAcknowledgements implements InternalConfigurator, ClientInterceptor {
    private static final String VOTE = "requestVote";

    InlineAcknowledgements() {}

    /// Once for each process; a second call does nothing.
    public static synchronized void install() {
        if (!InternalConfiguratorRegistry.wasSetConfiguratorsCalled()) {
            InternalConfiguratorRegistry.setConfigurators(List.of(new InlineAcknowledgements()));
        }
    }

    @Override
    public void configureChannelBuilder(ManagedChannelBuilder<?> builder) {
        builder.directExecutor().intercept(this);
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(
            MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        if (VOTE.equals(method.getBareMethodName())) {
            return new ShutdownOrderFilter<>(next.newCall(method, options.withWaitForReady()));
        }
        ClientCall<Q, R> call = next.newCall(method, options);
        boolean isStreamOfRatis =
                method.getType() == MethodType.BIDI_STREAMING
                        && RaftServerProtocolServiceGrpc.SERVICE_NAME.equals(
                                method.getServiceName());
        return isStreamOfRatis ? new StreamCall<>(call) : call;
    }

    private static final class StreamCall<Q, R> extends SimpleForwardingClientCall<Q, R> {
        private StreamCall(ClientCall<Q, R> call) {
            super(call);
        }

        @Override
        public void start(Listener<R> ratis, Metadata headers) {
            super.start(new ReplyListener<>(delegate(), ratis), headers);
        }
    }

    /// Called by one thread at a time, as all listeners of gRPC.
    private static final class ReplyListener<R> extends SimpleForwardingClientCallListener<R> {
        private final ClientCall<?, R> call;
        private final Queue<Runnable> events = new ConcurrentLinkedQueue<>();
        private final AtomicInteger queued = new AtomicInteger();

        private ReplyListener(ClientCall<?, R> call, ClientCall.Listener<R> ratis) {
            super(ratis);
            this.call = call;
        }

        @Override
        public void onMessage(R message) {
            if (queued.get() == 0 && isAcknowledgement(message)) {
                super.onMessage(message);
            } else {
                enqueue(() -> super.onMessage(message));
            }
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            enqueue(() -> super.onClose(status, trailers));
        }

        private static boolean isAcknowledgement(Object message) {
            return message instanceof AppendEntriesReplyProto reply
                    && reply.getResult() == AppendResult.SUCCESS;
        }

        private void enqueue(Runnable event) {
            events.add(event);
            if (queued.getAndIncrement() == 0) {
                Thread.ofPlatform().daemon().name("raft-answers").start(this::drain);
            }
        }

        private void drain() {
            do {
                pass(events.remove());
            } while (queued.decrementAndGet() > 0);
        }

        // As gRPC does with exceptions of a listener.
        @SuppressWarnings("IllegalCatch")
        private void pass(Runnable event) {
            try {
                event.run();
            } catch (RuntimeException failure) {
                call.cancel("an answer could not be taken in", failure);
            }
        }
    }
}
