package org.apache.ratis.server.impl;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.common.util.concurrent.ForwardingExecutorService;

/// Runs continuations of completed futures on the thread that completes them, and all other tasks
/// on Ratis' own threads.
///
/// Ratis wakes a thread for every reply of a follower. These replies are the continuations here:
/// for entries that are on disk, and for heartbeats. They are short, and the leader waits for them.
/// The other tasks are calls that wait for other members.
public final class InlineReplyExecutor extends ForwardingExecutorService {
    private static final Class<?> CONTINUATION = continuationClass();

    private final ExecutorService others;

    private InlineReplyExecutor(ExecutorService others) {
        this.others = others;
    }

    /// Called once, before the server starts.
    public static void install(RaftServer.Division division) {
        ExecutorService others = ((RaftServerImpl) division).getServerExecutor();
        RatisInternals.SERVER_EXECUTOR.set(division, new InlineReplyExecutor(others));
    }

    /// The class of the tasks that a completed [CompletableFuture] passes to an executor.
    private static Class<?> continuationClass() {
        AtomicReference<Class<?>> passed = new AtomicReference<>(Runnable.class);
        var _ =
                CompletableFuture.completedFuture("")
                        .whenCompleteAsync(
                                (done, failure) -> {}, task -> passed.set(task.getClass()));
        return passed.get();
    }

    @Override
    public void execute(Runnable task) {
        if (task.getClass() == CONTINUATION) {
            task.run();
        } else {
            others.execute(task);
        }
    }

    @Override
    protected ExecutorService delegate() {
        return others;
    }
}
