package io.leme.testbed.fault;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;

/// A fault that has begun.
///
/// @param target what it affects, for the report
/// @param canEnd false while a step of it runs in the background
/// @param remedy ends it; a server that it starts need not be ready yet
public record Fault(String target, BooleanSupplier canEnd, Step remedy) {
    public interface Step {
        void run() throws IOException, InterruptedException;
    }

    /// A fault that can be ended at any time.
    public static Fault of(Object target, Step remedy) {
        return new Fault(target.toString(), () -> true, remedy);
    }

    /// The same fault, which cannot end before that time is over.
    public Fault lasting(Duration least) {
        long endNanos = System.nanoTime() + least.toNanos();
        return new Fault(
                target, () -> System.nanoTime() - endNanos >= 0 && canEnd.getAsBoolean(), remedy);
    }

    /// A fault that consists of work on a thread of its own. Its remedy interrupts unfinished work,
    /// and throws what the work has thrown.
    static Fault inBackground(Object target, Step work) {
        var task =
                new FutureTask<>(() -> {
                    try {
                        work.run();
                        return true;
                    } catch (InterruptedException abandoned) {
                        return false;
                    }
                });
        Thread thread = Thread.ofPlatform().name("verify-fault").start(task);
        Step remedy =
                () -> {
                    boolean finished = task.isDone();
                    thread.interrupt();
                    thread.join();
                    if (finished && task.state() == Future.State.FAILED) {
                        throw new IOException(task.exceptionNow());
                    }
                };
        return new Fault(target.toString(), task::isDone, remedy);
    }
}
