package io.leme.store.ratis.transport;

import io.leme.store.base.Ticker;
import io.leme.store.net.NettyPorts;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// A thread that reads and writes connections between this member and the others. Clients have
/// other threads, so that they can't delay a heartbeat.
public final class PeerEventLoop implements AutoCloseable {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    /// Members of earlier releases close a connection that is pinged more than once a second.
    private static final Duration MIN_PING_INTERVAL = Duration.ofSeconds(1);

    /// Peers have their own buffer pool, because the client port refuses requests when its pool is
    /// full. It has one arena with chunks of 2 MB.
    private static final ByteBufAllocator BUFFERS =
            new PooledByteBufAllocator(true, 1, 1, 8192, 9, 256, 64, false);

    private final EventLoopGroup group;
    private final EventLoop loop;
    private final Ticker ticker;
    private final Duration pingInterval;

    /// @param electionTimeout also the time after which a quiet connection is pinged
    public PeerEventLoop(Duration electionTimeout) {
        this(NettyPorts.eventLoops("peer-loop", 1), electionTimeout);
    }

    /// @param group has one loop
    PeerEventLoop(EventLoopGroup group, Duration electionTimeout) {
        this.group = group;
        loop = group.next();
        ticker = loop.ticker()::nanoTime;
        pingInterval = Collections.max(List.of(electionTimeout, MIN_PING_INTERVAL));
    }

    /// Runs a short task, when the loop has read its sockets or run the tasks before this one.
    ///
    /// @return false if the loop is closed
    public boolean execute(Runnable task) {
        try {
            loop.execute(task);
            return true;
        } catch (RejectedExecutionException closed) {
            return false;
        }
    }

    /// Runs short tasks after a delay.
    public ScheduledExecutorService timer() {
        return loop;
    }

    /// Runs a task when the messages that were sent by now have been passed to their sockets. The
    /// task is queued twice, because each write queues its flush behind the tasks that wait.
    void afterFlush(Runnable task) {
        var _ = execute(() -> execute(task));
    }

    /// The clock of the loop's timers, and of all deadlines on its connections.
    public Ticker ticker() {
        return ticker;
    }

    EventLoop netty() {
        return loop;
    }

    ByteBufAllocator buffers() {
        return BUFFERS;
    }

    Duration pingInterval() {
        return pingInterval;
    }

    /// Closes all sockets, after the messages that were sent by now have been flushed.
    @Override
    public void close() {
        Runnable stop =
                () -> {
                    var _ =
                            group.shutdownGracefully(
                                    0, CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
                };
        afterFlush(stop);
        var _ = group.terminationFuture().awaitUninterruptibly(CLOSE_TIMEOUT.toMillis());
    }
}
