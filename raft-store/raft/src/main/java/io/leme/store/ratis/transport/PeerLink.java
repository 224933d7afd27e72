package io.leme.store.ratis.transport;

import io.leme.store.consensus.Lineage;
import io.leme.store.error.GrpcCode;
import io.leme.store.ratis.config.RatisSettings.Address;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// The outgoing connection to one member, dialled when a stream needs it.
///
/// After a failed attempt, streams fail at once for a short pause. It does not grow, so that a
/// member that comes back is reached soon.
///
/// Threads: any. The fields belong to the event loop.
public final class PeerLink {
    private static final Duration PAUSE = Duration.ofMillis(100);

    /// The pause after a failed TLS handshake is longer, because a retry is expensive and will most
    /// likely fail too.
    private static final Duration PAUSE_AFTER_TLS = Duration.ofSeconds(1);

    /// An attempt is restarted after this time, because TCP retransmits its SYN at growing
    /// intervals.
    private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(2500);

    private final PeerEventLoop loop;
    private final long self;
    private final Address address;
    private final Optional<PeerTlsHandlers> tls;
    private final Map<PeerStream, String> waiting = new LinkedHashMap<>();
    private @Nullable PeerConnection connection;
    private @Nullable StreamException lastFailure;
    private long nextAttemptNanos;
    private boolean dialling;
    private volatile boolean closed;

    /// @param self the id that this member names in its calls
    /// @param tls empty for plain text
    public PeerLink(PeerEventLoop loop, long self, Address address, Optional<PeerTlsHandlers> tls) {
        this.loop = loop;
        this.self = self;
        this.address = address;
        this.tls = tls;
    }

    /// Begins a call. Its messages wait for the connection. If the event loop is closed, the
    /// listener gets its failure on this thread.
    public PeerStream open(String method, StreamListener listener) {
        return open(method, Optional.empty(), listener);
    }

    /// The same with a [PeerStream#lineage].
    public PeerStream open(String method, Optional<Lineage> lineage, StreamListener listener) {
        var stream =
                new PeerStream(loop, lineage.map(it -> Long.toHexString(it.origin())), lineage);
        stream.input().setListener(listener);
        if (!loop.execute(() -> open(stream, method))) {
            stream.ended(stopped());
        }
        return stream;
    }

    /// Called when the member has moved. Calls that have begun go on, and the owners of lasting
    /// streams open new ones.
    public void close() {
        closed = true;
        withConnection(PeerConnection::retire);
    }

    /// Replaces the connection if it may have been broken by a partition that is over now.
    public void retireIfUnanswered() {
        withConnection(PeerConnection::retireIfUnanswered);
    }

    private void withConnection(Consumer<PeerConnection> step) {
        var _ = loop.execute(() -> Optional.ofNullable(connection).ifPresent(step));
    }

    private void open(PeerStream stream, String method) {
        if (closed) {
            stream.ended(new StreamException(GrpcCode.UNAVAILABLE, "the member has moved"));
        } else if (!dialling && connection != null && !connection.isRetired()) {
            connection.open(stream, GrpcHeaders.request(method, address, tls.isPresent(), self));
        } else if (lastFailure != null && loop.ticker().nanos() - nextAttemptNanos < 0) {
            stream.ended(lastFailure);
        } else {
            waiting.keySet().removeIf(other -> other.input().hasEnded());
            waiting.put(stream, method);
            dial();
        }
    }

    private void dial() {
        if (dialling) {
            return;
        }
        dialling = true;
        var result = new CompletableFuture<PeerConnection>();
        var _ = result.whenComplete(this::dialled);
        Thread.ofPlatform().daemon().name("peer-look-up").start(() -> lookUp(result));
    }

    private void lookUp(CompletableFuture<PeerConnection> result) {
        Runnable next;
        try {
            Iterator<InetAddress> hosts =
                    List.of(InetAddress.getAllByName(address.host())).iterator();
            next = () -> connect(hosts, result);
        } catch (UnknownHostException unknown) {
            next = () -> result.completeExceptionally(unknown);
        }
        var _ = loop.execute(next);
    }

    /// Tries the addresses of the host in turn.
    private void connect(Iterator<InetAddress> hosts, CompletableFuture<PeerConnection> result) {
        ChannelFuture connected =
                new Bootstrap()
                        .group(loop.netty())
                        .channelFactory(NioSocketChannel::new)
                        .option(ChannelOption.ALLOCATOR, loop.buffers())
                        .option(
                                ChannelOption.CONNECT_TIMEOUT_MILLIS,
                                (int) CONNECT_TIMEOUT.toMillis())
                        .handler(new ChannelInboundHandlerAdapter())
                        .connect(hosts.next(), address.port());
        var _ =
                connected.addListener(_ -> {
                    if (connected.isSuccess()) {
                        handshake(connected.channel(), result);
                    } else if (hosts.hasNext()) {
                        connect(hosts, result);
                    } else {
                        result.completeExceptionally(connected.cause());
                    }
                });
    }

    private void handshake(Channel channel, CompletableFuture<PeerConnection> result) {
        tls.ifPresent(handlers -> handlers.dial(channel, address));
        var _ =
                PeerConnection.dialled(loop, channel)
                        .established()
                        .whenComplete((established, failure) -> {
                            if (failure == null) {
                                result.complete(established);
                            } else {
                                result.completeExceptionally(failure);
                            }
                        });
    }

    private void dialled(@Nullable PeerConnection established, @Nullable Throwable failure) {
        dialling = false;
        Optional.ofNullable(connection).ifPresent(PeerConnection::retire);
        connection = established;
        lastFailure = failure == null ? null : unavailable(failure);
        nextAttemptNanos = loop.ticker().nanos() + pauseAfter(failure).toNanos();
        Map<PeerStream, String> streams = new LinkedHashMap<>(waiting);
        waiting.clear();
        streams.forEach((stream, method) -> {
            if (!stream.input().hasEnded()) {
                open(stream, method);
            }
        });
        if (closed && established != null) {
            established.retire();
        } else if (established != null) {
            var _ = established.outdated().thenRun(() -> replace(established));
        }
    }

    private void replace(PeerConnection outdated) {
        if (!outdated.isRetired()) {
            dial();
        }
    }

    private static Duration pauseAfter(@Nullable Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SSLException) {
                return PAUSE_AFTER_TLS;
            }
        }
        return PAUSE;
    }

    private static StreamException unavailable(Throwable failure) {
        return failure instanceof StreamException known
                ? known
                : new StreamException(GrpcCode.UNAVAILABLE, failure);
    }

    private static StreamException stopped() {
        return new StreamException(GrpcCode.UNAVAILABLE, "this member has stopped");
    }
}
