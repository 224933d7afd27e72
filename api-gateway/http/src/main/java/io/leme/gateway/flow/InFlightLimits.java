package io.leme.gateway.flow;

import io.leme.gateway.authz.Action;
import io.leme.machinery.meta.User;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The two limits of a gateway without priority and fairness: one for requests that read, and one
/// for the others. Nothing waits, and members of `system:masters` are served beyond the limits.
///
/// Threads: any.
public final class InFlightLimits implements RequestLimiter {
    private final Semaphore reading;
    private final Semaphore mutating;

    /// A limit of 0 is none.
    public InFlightLimits(int maxReading, int maxMutating) {
        reading = seats(maxReading);
        mutating = seats(maxMutating);
    }

    private static Semaphore seats(int limit) {
        return new Semaphore(limit == 0 ? Integer.MAX_VALUE : limit);
    }

    @Override
    public <T> Optional<T> run(
            User user,
            Action action,
            Consumer<FlowControl.Classification> classified,
            Supplier<T> request) {
        if (verb(action).equals("watch")) {
            return Optional.of(request.get());
        }
        Semaphore seats = of(action);
        if (!seats.tryAcquire()) {
            return user.groups().contains(User.MASTERS)
                    ? Optional.of(request.get())
                    : Optional.empty();
        }
        try {
            return Optional.of(request.get());
        } finally {
            seats.release();
        }
    }

    @Override
    public Seats seats(User user, Action action) {
        Semaphore seats = of(action);
        return seated -> {
            if (!seats.tryAcquire()) {
                return Optional.empty();
            }
            seated.run();
            return Optional.of(seats::release);
        };
    }

    private Semaphore of(Action action) {
        return verb(action).equals("get") || verb(action).equals("list") ? reading : mutating;
    }

    private static String verb(Action action) {
        return switch (action) {
            case Action.OnResource resource -> resource.verb();
            case Action.OnPath path -> path.verb();
        };
    }
}
