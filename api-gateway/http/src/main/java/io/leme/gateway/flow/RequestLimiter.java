package io.leme.gateway.flow;

import io.leme.gateway.authz.Action;
import io.leme.machinery.meta.User;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Limits the requests that run at the same time.
public interface RequestLimiter {
    /// Runs a request on the calling thread as soon as the limits allow it.
    ///
    /// @param classified called first, if the limiter has flow schemas
    /// @return empty if the request is refused
    <T> Optional<T> run(
            User user,
            Action action,
            Consumer<FlowControl.Classification> classified,
            Supplier<T> request);

    /// The seats of a user's action under the present configuration, for requests without a thread.
    Seats seats(User user, Action action);

    /// Threads: any.
    @FunctionalInterface
    interface Seats {
        /// @param seated runs when the request has a seat: before this returns, or later on any
        ///   thread. It may hold a lock then, and must not block.
        /// @return frees the seat or leaves the queue, and has to be run once; empty if the request
        ///   is refused
        Optional<Runnable> take(Runnable seated);
    }
}
