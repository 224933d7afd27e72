package io.leme.testbed.fault;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;

/// A fault that has begun.
///
/// @param target what it affects, for the report
/// @param canEnd false while it has to last, or a step of it runs in the background
/// @param remedy ends it; a server that it starts need not be ready yet
/// @param upkeep keeps it up against a victim that has restarted or freed space
/// @param evidence whether it shows now that it has reached its victim
public record AppliedFault(
        String target, BooleanSupplier canEnd, Step remedy, Step upkeep, BooleanSupplier evidence) {
    public interface Step {
        void run() throws IOException, InterruptedException;

        default Step then(Step next) {
            return () -> {
                run();
                next.run();
            };
        }
    }

    /// A fault that can be ended at any time, needs no upkeep, and has no evidence.
    public static AppliedFault of(Object target, Step remedy) {
        return new AppliedFault(target.toString(), () -> true, remedy, () -> {}, () -> false);
    }

    /// The same fault, which cannot end before that time is over.
    public AppliedFault lasting(Duration least) {
        long endNanos = System.nanoTime() + least.toNanos();
        return until(() -> System.nanoTime() - endNanos >= 0);
    }

    /// The same fault, which cannot end before the condition holds.
    public AppliedFault until(BooleanSupplier over) {
        return new AppliedFault(
                target,
                () -> over.getAsBoolean() && canEnd.getAsBoolean(),
                remedy,
                upkeep,
                evidence);
    }

    /// The same fault, whose remedy has one more step.
    public AppliedFault followedBy(Step step) {
        return new AppliedFault(target, canEnd, remedy.then(step), upkeep, evidence);
    }

    /// The same fault, whose upkeep has one more step.
    public AppliedFault keptUpBy(Step step) {
        return new AppliedFault(target, canEnd, remedy, upkeep.then(step), evidence);
    }

    public AppliedFault shownBy(BooleanSupplier sign) {
        return new AppliedFault(target, canEnd, remedy, upkeep, sign);
    }

    /// A fault that consists of work on a thread of its own. Its remedy interrupts unfinished work,
    /// and throws what the work has thrown.
    static AppliedFault inBackground(Object target, Step work) {
        var task =
                new FutureTask<>(() -> {
                    work.run();
                    return true;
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
        return of(target, remedy).until(task::isDone);
    }
}
