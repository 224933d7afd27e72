package io.leme.store.rpc.limit;

import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.RejectedExecutionHandlers;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Makes the connections of an event loop take turns. A connection lets the loop serve the others
/// after it has read one buffer, or written [#WRITE_BYTES].
public final class LoopTurns {
    /// Encrypting and sending so many bytes takes about half a millisecond.
    public static final int WRITE_BYTES = 256 << 10;

    /// Netty would run tasks for up to a second before it looks at the sockets again.
    private static final int TASK_MILLIS = 2;

    private LoopTurns() {}

    public static EventLoopGroup eventLoops(String name, int threads) {
        return new MultiThreadIoEventLoopGroup(
                threads, new DefaultThreadFactory(name, true), NioIoHandler.newFactory()) {
            @Override
            protected IoEventLoop newChild(
                    Executor executor, IoHandlerFactory io, Object... unused) {
                return new SingleThreadIoEventLoop(
                        this,
                        executor,
                        io,
                        Integer.MAX_VALUE,
                        RejectedExecutionHandlers.reject(),
                        TASK_MILLIS);
            }
        };
    }

    /// Reads at most 64 KiB in a turn. Netty would read a megabyte, which holds thousands of calls.
    public static RecvByteBufAllocator reads() {
        return new AdaptiveRecvByteBufAllocator().maxMessagesPerRead(1);
    }

    /// Runs `task` after the loop has served its sockets, which `execute` does not wait for.
    public static void inNextTurn(ScheduledExecutorService loop, Runnable task) {
        var _ = loop.schedule(task, 0, TimeUnit.NANOSECONDS);
    }
}
