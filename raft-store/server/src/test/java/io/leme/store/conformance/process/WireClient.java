package io.leme.store.conformance.process;

import static io.leme.store.StoreCalls.withHeader;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.leme.fixtures.Eventually;
import io.leme.testbed.cluster.CallOutcome;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/// A gRPC client of one member without failover or interpretation. Only [#settle] repeats a call.
public final class WireClient implements AutoCloseable {
    private static final Duration DEADLINE = Duration.ofMinutes(1);

    private final ManagedChannel channel;

    /// A client of the member that listens on this address; connects with the first call.
    public WireClient(InetSocketAddress address, Transport transport) {
        this(address, transport, new Metadata());
    }

    /// @param headers of every call
    public WireClient(InetSocketAddress address, Transport transport, Metadata headers) {
        this.channel =
                NettyChannelBuilder.forAddress(address, transport.credentials())
                        .intercept(MetadataUtils.newAttachHeadersInterceptor(headers))
                        .disableRetry()
                        .maxInboundMessageSize(Integer.MAX_VALUE)
                        .build();
    }

    /// The address as `host:port`.
    public String endpoint() {
        return channel.authority();
    }

    /// One request, one answer, within a minute.
    public <Q, A> CallOutcome<A> call(MethodDescriptor<Q, A> method, Q request) {
        return call(method, request, DEADLINE);
    }

    /// One request, one answer, within the given time.
    public <Q, A> CallOutcome<A> call(MethodDescriptor<Q, A> method, Q request, Duration deadline) {
        return call(channel, method, request, deadline);
    }

    private <Q, A> CallOutcome<A> call(
            Channel through, MethodDescriptor<Q, A> method, Q request, Duration deadline) {
        forgetFailedConnects();
        return CallOutcome.of(through, method, request, deadline);
    }

    /// Sends a request again while the cluster is unavailable, as it is when its leader changes.
    /// Only for requests that may take effect twice.
    public <Q, A> CallOutcome<A> settle(MethodDescriptor<Q, A> method, Q request) {
        return settled(() -> call(method, request));
    }

    /// The first answer of a call that is not `UNAVAILABLE`.
    public static <A> CallOutcome<A> settled(Supplier<CallOutcome<A>> call) {
        var last = new AtomicReference<CallOutcome<A>>();
        return Eventually.poll(
                () -> "another answer than " + last,
                () -> {
                    last.set(call.get());
                    return last.get() instanceof CallOutcome.Failed<A> refused
                                    && refused.code() == Status.Code.UNAVAILABLE
                            ? Optional.empty()
                            : Optional.of(last.get());
                });
    }

    /// One request, one answer, with a token in the metadata.
    public <Q, A> CallOutcome<A> callAs(String token, MethodDescriptor<Q, A> method, Q request) {
        return call(withHeader(channel, "token", token), method, request, DEADLINE);
    }

    /// Opens a stream in both directions; it lives until closed or until the member ends it.
    public <Q, A> WireStream<Q, A> open(MethodDescriptor<Q, A> method) {
        return open(method, new Metadata());
    }

    public <Q, A> WireStream<Q, A> open(MethodDescriptor<Q, A> method, Metadata headers) {
        forgetFailedConnects();
        var stream = new WireStream<Q, A>();
        stream.attach(
                ClientCalls.asyncBidiStreamingCall(
                        MetadataUtils.newAttachHeadersInterceptor(headers)
                                .interceptCall(method, CallOptions.DEFAULT, channel),
                        stream));
        return stream;
    }

    /// A member that was away must be tried at once, not after the channel's growing pauses.
    private void forgetFailedConnects() {
        if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            channel.resetConnectBackoff();
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
