package io.leme.store.consensus.ratis.peer;

import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallExecutorSupplier;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler;

/// Chooses the thread that serves a call on the peer port.
///
/// Entries ([io.leme.store.consensus.ratis.patch.AppendSerializer]) and our own calls stay on the
/// event loop that has read them: handing a small message to another thread would be most of its
/// cost. They may wait for Ratis' lock, under which a new term is written to disk, and for nothing
/// else. Votes, leadership transfers and snapshots may wait for threads that have to end, and get a
/// thread each. It is a platform thread, because virtual ones wait for processors with all others
/// of this process.
///
/// The handshake of a TLS connection takes as long as a thousand messages, or much longer just
/// after the start. Its computations run on threads of their own, so that heartbeats don't wait for
/// them.
///
/// [io.leme.store.consensus.ratis.patch.InlineAcknowledgements] does the same for the replies that
/// this member receives.
final class PeerCallExecutors implements ServerCallExecutorSupplier, Executor, AutoCloseable {
    private static final Set<String> INLINE =
            Set.of(
                    "appendEntries",
                    PeerProtocol.CALL.getBareMethodName(),
                    PeerProtocol.CALLS.getBareMethodName(),
                    PeerProtocol.COMMITTED.getBareMethodName(),
                    PeerProtocol.FLUSHED.getBareMethodName());

    private static final int HANDSHAKE_THREADS = 2;

    /// More connections than these are refused while they wait for their handshakes.
    private static final int MAX_HANDSHAKES = 1000;

    private final ExecutorService calls =
            Executors.newThreadPerTaskExecutor(platform("raft-peer-call-"));

    private final ThreadPoolExecutor handshakes =
            new ThreadPoolExecutor(
                    HANDSHAKE_THREADS,
                    HANDSHAKE_THREADS,
                    10,
                    TimeUnit.SECONDS,
                    new LinkedBlockingQueue<>(MAX_HANDSHAKES),
                    platform("raft-peer-tls-"));

    PeerCallExecutors() {
        handshakes.allowCoreThreadTimeOut(true);
    }

    private static ThreadFactory platform(String name) {
        return Thread.ofPlatform().daemon().name(name, 0).factory();
    }

    @Override
    public <Q, R> Executor getExecutor(ServerCall<Q, R> call, Metadata headers) {
        return INLINE.contains(call.getMethodDescriptor().getBareMethodName())
                ? Runnable::run
                : calls;
    }

    /// Runs what is no part of a call yet: handshakes on their threads, and the rest on the event
    /// loop.
    @Override
    public void execute(Runnable task) {
        if (SslHandler.class.equals(task.getClass().getEnclosingClass())) {
            handshakes.execute(task);
        } else {
            task.run();
        }
    }

    @Override
    public void close() {
        calls.shutdown();
        handshakes.shutdown();
    }
}
