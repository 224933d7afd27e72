package io.leme.store.ratis.peer;

import io.leme.store.base.DelayedExecutor;
import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.Lineage;
import io.leme.store.consensus.LogPosition;
import io.leme.store.consensus.PeerCounters;
import io.leme.store.consensus.PeerEndpoint;
import io.leme.store.error.GrpcCode;
import io.leme.store.ratis.config.RatisSettings;
import io.leme.store.ratis.config.RatisSettings.Address;
import io.leme.store.ratis.config.RatisSettings.Member;
import io.leme.store.ratis.replication.CommitNotifier;
import io.leme.store.ratis.replication.NoticeDemand;
import io.leme.store.ratis.replication.NoticeSender;
import io.leme.store.ratis.transport.OutboundMessage;
import io.leme.store.ratis.transport.PeerEventLoop;
import io.leme.store.ratis.transport.PeerLink;
import io.leme.store.ratis.transport.PeerStream;
import io.leme.store.ratis.transport.PeerTlsHandlers;
import io.leme.store.ratis.transport.StreamException;
import io.leme.store.ratis.transport.StreamListener;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Calls the other members, each at its latest address and on one connection.
///
/// Replies complete on the event loop that reads them: continuations must not block.
public final class PeerChannels implements AutoCloseable, LeaderView.Listener {
    /// Larger requests get a stream of their own, because they would delay the others.
    private static final int MAX_SHARED_BYTES = 256 << 10;

    private final long cluster;
    private final long self;
    private final PeerEventLoop loop;
    private final Optional<PeerTlsHandlers> tls;
    private final PeerTraffic traffic;
    private final Supplier<Lineage> lineage;
    private final Map<Long, Member> addresses = new ConcurrentHashMap<>();
    private final Map<Long, PeerLink> links = new ConcurrentHashMap<>();
    private final Map<Long, CallStream> shared = new ConcurrentHashMap<>();

    /// Streams that take no more calls, and may still bring replies.
    private final Queue<CallStream> completed = new ConcurrentLinkedQueue<>();

    private final NoticeDemand demand = new NoticeDemand();
    private volatile boolean closed;

    /// @param traffic counts the calls
    /// @param lineage of this member's state, which each call names
    public PeerChannels(
            RatisSettings settings,
            PeerEventLoop loop,
            PeerTraffic traffic,
            Supplier<Lineage> lineage)
            throws IOException {
        this.loop = loop;
        this.traffic = traffic;
        this.lineage = lineage;
        cluster = settings.cluster();
        self = settings.self();
        tls = PeerTlsHandlers.of(settings.tls(), loop.ticker());
        settings.members().forEach(this::setAddress);
    }

    public PeerTraffic traffic() {
        return traffic;
    }

    public NoticeDemand demand() {
        return demand;
    }

    PeerEventLoop loop() {
        return loop;
    }

    Optional<PeerTlsHandlers> tls() {
        return tls;
    }

    /// Sets the address of a member, and retires a connection to an older one.
    public void setAddress(Member member) {
        if (member.id() == self) {
            return;
        }
        var _ = traffic.of(member.id());
        if (!member.equals(addresses.put(member.id(), member))) {
            Optional.ofNullable(links.remove(member.id())).ifPresent(PeerLink::close);
        }
    }

    /// Sets the address from Ratis' configuration, which counts until [#setAddress] is called.
    void setDefaultAddress(Member member) {
        if (member.id() != self) {
            addresses.putIfAbsent(member.id(), member);
        }
    }

    /// Returns when a member of this cluster has answered at `endpoint`.
    public void probe(PeerEndpoint endpoint, Duration timeout) throws IOException {
        var _ = callAt(endpoint, PeerProtocol.DESCRIBE, new byte[0], timeout);
    }

    /// Calls whichever member of this cluster is at `endpoint`, and waits for the reply.
    public byte[] callAt(PeerEndpoint endpoint, byte kind, byte[] payload, Duration timeout)
            throws IOException {
        return DescribeClusterCall.send(
                Address.of(endpoint),
                tls.filter(each -> endpoint.secure() || each.isRequired()),
                OutboundMessage.of(PeerProtocol.header(cluster, kind), payload),
                timeout);
    }

    /// Begins a call of any method of the peer port.
    public PeerStream open(long member, String method, StreamListener listener) {
        if (!isKnown(member)) {
            return PeerStream.failed(
                    loop,
                    listener,
                    new StreamException(
                            GrpcCode.UNAVAILABLE, "no member " + Long.toHexString(member)));
        }
        Optional<Lineage> named = Optional.of(lineage.get());
        PeerStream stream =
                links.computeIfAbsent(member, this::newLink).open(method, named, listener);
        stream.countFor(traffic.of(member));
        return stream;
    }

    private PeerLink newLink(long id) {
        Member member = Objects.requireNonNull(addresses.get(id));
        return new PeerLink(
                loop,
                self,
                member.address(),
                tls.filter(each -> member.secure() || each.isRequired()));
    }

    /// A call of our own service. Fails with [PeerUnreachableException].
    public CompletableFuture<byte[]> call(
            long member, byte kind, byte[] payload, Duration deadline) {
        return callUncounted(member, kind, payload, deadline)
                .whenComplete((_, failure) -> {
                    if (failure != null) {
                        traffic.ofKnown(member).ifPresent(PeerCounters::sendingFailed);
                    }
                });
    }

    /// The same for a periodic call that earlier releases don't serve: its failures would set off
    /// the alert for failed sends.
    public CompletableFuture<byte[]> callUncounted(
            long member, byte kind, byte[] payload, Duration deadline) {
        byte[] header = PeerProtocol.header(cluster, kind);
        Optional<CompletableFuture<byte[]>> onShared =
                payload.length <= MAX_SHARED_BYTES
                        ? sharedStream(member)
                                .call(header, payload, loop.ticker().nanos() + deadline.toNanos())
                        : Optional.empty();
        return onShared.orElseGet(() ->
                call(member, PeerProtocol.CALL, OutboundMessage.of(header, payload), deadline));
    }

    /// A call with one request and one reply. Fails with [PeerUnreachableException].
    CompletableFuture<byte[]> call(
            long member, String method, OutboundMessage request, Duration deadline) {
        return UnaryPeerCall.start(reply -> open(member, method, reply), request, deadline);
    }

    private CallStream sharedStream(long member) {
        CallStream known = shared.get(member);
        return known != null && known.isUsable()
                ? known
                : shared.compute(member, this::replaceIfUnusable);
    }

    private CallStream replaceIfUnusable(long member, @Nullable CallStream known) {
        if (known != null && known.isUsable()) {
            return known;
        }
        if (known != null) {
            known.complete();
            completed.add(known);
        }
        return new CallStream(replies -> open(member, PeerProtocol.CALLS, replies));
    }

    /// Fails calls without a reply in time. Called on every tick.
    public void check() {
        long now = loop.ticker().nanos();
        shared.values().forEach(stream -> stream.expire(now));
        completed.forEach(stream -> stream.expire(now));
        completed.removeIf(CallStream::isIdle);
    }

    /// Creates the sender of commit notices to `member`.
    public CommitNotifier newNotifier(long member) {
        Function<LogPosition, OutboundMessage> encoder =
                entry -> PeerProtocol.notice(cluster, entry);
        return new CommitNotifier(
                new NoticeSender(
                        replies -> open(member, PeerProtocol.COMMITTED, replies),
                        encoder,
                        loop.ticker(),
                        false),
                new NoticeSender(
                        replies -> open(member, PeerProtocol.FLUSHED, replies),
                        encoder,
                        loop.ticker(),
                        true),
                loop.ticker(),
                DelayedExecutor.on(loop.timer()));
    }

    /// Asks `member` for a checkpoint, whose frames go to `listener`.
    public PeerStream checkpoint(long member, byte[] payload, StreamListener listener) {
        PeerStream stream = open(member, PeerProtocol.CHECKPOINT, listener);
        stream.send(
                OutboundMessage.of(PeerProtocol.header(cluster, PeerProtocol.NO_KIND), payload));
        stream.complete();
        return stream;
    }

    /// A member that was cut off learns of a leader when the partition ends. Its connection to that
    /// leader would recover only with the next retransmission.
    @Override
    public void leaderChanged(OptionalLong leader) {
        leader.ifPresent(
                id -> Optional.ofNullable(links.get(id)).ifPresent(PeerLink::retireIfUnanswered));
    }

    /// Fails the calls that wait. The connections end with the event loop.
    @Override
    public void close() {
        closed = true;
        shared.values().forEach(CallStream::close);
        completed.forEach(CallStream::close);
    }

    /// False for all members when this one has stopped.
    boolean isKnown(long member) {
        return !closed && addresses.containsKey(member);
    }
}
