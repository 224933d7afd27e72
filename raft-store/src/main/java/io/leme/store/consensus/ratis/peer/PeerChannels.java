package io.leme.store.consensus.ratis.peer;

import io.leme.store.base.Ticker;
import io.leme.store.consensus.Leadership;
import io.leme.store.consensus.PeerCounters;
import io.leme.store.consensus.PeerEndpoint;
import io.leme.store.consensus.ratis.config.RatisSettings;
import io.leme.store.consensus.ratis.config.RatisSettings.Address;
import io.leme.store.consensus.ratis.config.RatisSettings.Member;
import io.leme.store.consensus.ratis.config.RatisSettings.PeerTls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.Context;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCallStreamObserver;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;

/// Connections to the other members for our own calls.
///
/// A connection may be broken by a network partition without a sign. It is replaced when a call on
/// it gets no reply, and when its peer becomes leader, because a member that was cut off learns of
/// a leader then.
///
/// Replies complete on the event loop that reads them, and on any thread that finds a connection
/// down: continuations must not block.
public final class PeerChannels implements AutoCloseable, Leadership.Listener {
    /// Larger requests get a stream of their own, because they would delay the others.
    private static final int MAX_SHARED_BYTES = 256 << 10;

    /// A checkpoint is written to disk by the thread that receives it.
    private static final Executor CHECKPOINT_THREAD =
            task -> Thread.ofVirtual().name("raft-checkpoint").start(task);

    private final long cluster;
    private final long self;
    private final Optional<PeerTls> tls;
    private final PeerTraffic traffic;
    private final Map<Long, Member> addresses = new ConcurrentHashMap<>();
    private final CallStreamPool streams = new CallStreamPool(Ticker.SYSTEM);
    private final Map<Long, ManagedChannel> channels = new ConcurrentHashMap<>();

    public PeerChannels(RatisSettings settings) throws IOException {
        this(settings, new PeerTraffic());
    }

    /// @param traffic counts the calls
    public PeerChannels(RatisSettings settings, PeerTraffic traffic) throws IOException {
        this.traffic = traffic;
        cluster = settings.cluster();
        self = settings.self();
        tls = settings.tls();
        for (Member member : settings.members()) {
            open(member);
        }
    }

    public PeerTraffic traffic() {
        return traffic;
    }

    /// Sets the address of a member, and closes a connection to an older one.
    public void setAddress(Member member) {
        try {
            open(member);
        } catch (IOException unusable) {
            throw new UncheckedIOException(unusable);
        }
    }

    /// Where a member is called; empty for an unknown one.
    public Optional<Member> address(long member) {
        return Optional.ofNullable(addresses.get(member));
    }

    /// Returns when a member of this cluster has answered at `endpoint`.
    public void probe(PeerEndpoint endpoint, Duration timeout) throws IOException {
        var _ =
                DescribeClusterCall.send(
                        Address.of(endpoint), tls.filter(_ -> endpoint.secure()), cluster, timeout);
    }

    /// Ends the pauses that gRPC makes after it could not connect.
    public void endBackoff() {
        channels.values().forEach(ManagedChannel::resetConnectBackoff);
    }

    private synchronized void open(Member target) throws IOException {
        long member = target.id();
        if (member == self || target.equals(addresses.put(member, target))) {
            return;
        }
        var _ = traffic.of(member);
        ManagedChannel old =
                channels.put(
                        member,
                        PeerChannelBuilder.build(
                                target.address(), tls.filter(_ -> target.secure())));
        if (old != null) {
            streams.retire(member);
            old.shutdown();
        }
    }

    /// Fails with [PeerUnreachableException].
    public CompletableFuture<byte[]> call(
            long member, byte kind, byte[] payload, Duration deadline) {
        ManagedChannel channel = channels.get(member);
        if (channel == null) {
            return CompletableFuture.failedFuture(unknown(member));
        }
        PeerCounters peer = traffic.of(member);
        byte[] request = PeerProtocol.request(cluster, kind, payload);
        return (request.length <= MAX_SHARED_BYTES
                        ? streams.call(
                                member,
                                request,
                                deadline,
                                replies -> open(member, channel, PeerProtocol.CALLS, replies))
                        : Optional.<CompletableFuture<byte[]>>empty())
                .orElseGet(() ->
                        UnaryPeerCall.start(
                                channel, request, deadline, new PeerCallTracer(self, peer)))
                .whenComplete((reply, failure) -> {
                    if (failure != null) {
                        peer.sendingFailed();
                    }
                });
    }

    private static PeerUnreachableException unknown(long member) {
        return new PeerUnreachableException("no member " + Long.toHexString(member), false, null);
    }

    /// Opens a stream that outlives the call on whose thread this runs.
    private ClientCallStreamObserver<byte[]> open(
            long member,
            ManagedChannel channel,
            MethodDescriptor<byte[], byte[]> method,
            StreamObserver<byte[]> replies) {
        Context here = Context.ROOT.attach();
        try {
            return (ClientCallStreamObserver<byte[]>)
                    ClientCalls.asyncBidiStreamingCall(
                            channel.newCall(method, streamOptions(member)), replies);
        } finally {
            Context.ROOT.detach(here);
        }
    }

    private CallOptions streamOptions(long member) {
        return CallOptions.DEFAULT
                .withMaxOutboundMessageSize(PeerProtocol.MAX_MESSAGE_BYTES)
                .withStreamTracerFactory(new PeerCallTracer(self, traffic.of(member)));
    }

    /// Fails calls without a reply in time, and replaces their connections. Called on every tick.
    public void check() {
        streams.expire().forEach(this::reconnect);
    }

    /// The next call gets a new connection; calls on the old one continue.
    public void reconnect(long member) {
        streams.retire(member);
        ManagedChannel channel = channels.get(member);
        if (channel != null) {
            channel.enterIdle();
        }
    }

    /// Opens a stream of notices to `member`, if its address is known.
    public Optional<ClientCallStreamObserver<byte[]>> openNotices(
            long member, MethodDescriptor<byte[], byte[]> method, StreamObserver<byte[]> replies) {
        return Optional.ofNullable(channels.get(member))
                .map(channel -> open(member, channel, method, replies));
    }

    /// Streams a checkpoint of `member` into `observer`.
    public void checkpoint(
            long member, byte[] payload, Duration deadline, StreamObserver<byte[]> observer) {
        ManagedChannel channel = channels.get(member);
        if (channel == null) {
            observer.onError(unknown(member));
            return;
        }
        CallOptions options =
                CallOptions.DEFAULT
                        .withDeadlineAfter(deadline.toMillis(), TimeUnit.MILLISECONDS)
                        .withExecutor(CHECKPOINT_THREAD)
                        .withStreamTracerFactory(new PeerCallTracer(self, traffic.of(member)));
        byte[] request = PeerProtocol.request(cluster, (byte) 0, payload);
        Context.ROOT.run(() ->
                ClientCalls.asyncServerStreamingCall(
                        channel.newCall(PeerProtocol.CHECKPOINT, options), request, observer));
    }

    /// Followers call the leader, not the other way round, so only a new leader matters.
    @Override
    public void leaderChanged(OptionalLong leader) {
        leader.ifPresent(this::reconnect);
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
    }
}
