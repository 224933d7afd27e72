package io.leme.machinery.memory;

import io.leme.machinery.audit.AuditAnnotations;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/// Charges memory to the request of the current thread. Without a request, as in controllers,
/// nothing is charged.
public final class RequestMemory {
    /// Work on less text than this takes a few milliseconds.
    private static final int LONG_WORK_BYTES = 64 * 1024;

    private static final ScopedValue<Reservation> CURRENT = ScopedValue.newInstance();

    private RequestMemory() {}

    /// Runs work whose charges go to a reservation.
    public static <T> T with(Reservation reservation, Supplier<T> work) {
        return ScopedValue.where(CURRENT, reservation).call(work::get);
    }

    public static Optional<Reservation> current() {
        return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
    }

    /// See [Reservation#charge].
    public static void charge(long bytes) {
        current().ifPresent(reservation -> reservation.charge(bytes));
    }

    /// See [Reservation#requireWorkspace].
    public static void requireWorkspace(long bytes) {
        current().ifPresent(reservation -> reservation.requireWorkspace(bytes));
    }

    /// Runs a step that keeps nothing of what it is charged for, so that steps don't add up.
    public static <T> T temporarily(Supplier<T> step) {
        return CURRENT.isBound() ? CURRENT.get().temporarily(step) : step.get();
    }

    /// Runs the work of a request on a large text on a platform thread, because virtual threads are
    /// not preempted: two such requests would stop all others on two processors. The charges for
    /// their texts limit the number of these threads.
    public static <T> T preemptibly(long textBytes, Supplier<T> work) {
        if (textBytes < LONG_WORK_BYTES
                || !CURRENT.isBound()
                || !Thread.currentThread().isVirtual()) {
            return work.get();
        }
        Reservation reservation = CURRENT.get();
        AuditAnnotations annotations = AuditAnnotations.current();
        return reservation.inTurn(
                () -> onPlatformThread(() -> with(reservation, () -> annotations.around(work))));
    }

    /// Passes interrupts on, and always waits for the end, because the work uses the reservation.
    private static <T> T onPlatformThread(Supplier<T> work) {
        var task = new FutureTask<>(work::get);
        Thread worker = Thread.ofPlatform().daemon().name("large-request").start(task);
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return task.get();
                } catch (InterruptedException deadline) {
                    interrupted = true;
                    worker.interrupt();
                }
            }
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof Error error) {
                throw error;
            }
            throw failed.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException(failed);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
