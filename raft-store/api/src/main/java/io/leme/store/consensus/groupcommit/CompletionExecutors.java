package io.leme.store.consensus.groupcommit;

import io.leme.store.command.Command;
import io.leme.store.command.TxnOperation;
import io.leme.store.command.WrappedCommand;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Chooses the thread that completes a caller's future.
///
/// It is the event loop that has brought the command, because it also has to send the reply: no
/// other thread is woken. Commands of other threads, and tasks passed to [#execute], use the
/// executor given to the constructor.
///
/// Threads: any.
public final class CompletionExecutors implements Executor {
    private final Executor others;

    // There is one instance for a member, so threads don't collect many values.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable Executor> eventLoop = new ThreadLocal<>();

    /// @param others for commands that no event loop has brought
    public CompletionExecutors(Executor others) {
        this.others = others;
    }

    /// @param loop runs its tasks on the current thread
    public void adopt(Executor loop) {
        eventLoop.set(loop);
    }

    @Override
    public void execute(Runnable task) {
        others.execute(task);
    }

    /// The executor for the result of `command`, which the current thread brings. A result that may
    /// hold many keys would block all other calls of an event loop.
    Executor executorFor(Command command) {
        Executor current = eventLoop.get();
        return current == null || !hasSmallResult(command) ? this : current;
    }

    private static boolean hasSmallResult(Command command) {
        return switch (command) {
            case WrappedCommand wrapped -> hasSmallResult(wrapped.command());
            case TxnOperation operation -> operation.hasFewKeys();
            default -> true;
        };
    }

    /// Runs `task` when the current event loop has handled the requests that it is reading, or at
    /// once on any other thread.
    void afterReads(Runnable task) {
        run(Objects.requireNonNullElse(eventLoop.get(), Runnable::run), task);
    }

    /// Runs `task` once on each of the `executors`, of which there are few different ones.
    ///
    /// @param task gets the executor that it runs on
    void runOnEach(Collection<Executor> executors, Consumer<Executor> task) {
        List<Executor> distinct = new ArrayList<>(2);
        for (Executor executor : executors) {
            if (!distinct.contains(executor)) {
                distinct.add(executor);
            }
        }
        distinct.forEach(executor -> run(executor, () -> task.accept(executor)));
    }

    private void run(Executor executor, Runnable task) {
        try {
            executor.execute(task);
        } catch (RejectedExecutionException eventLoopHasEnded) {
            execute(task);
        }
    }
}
