package io.leme.gateway.http.engine;

import io.leme.gateway.http.LoopCalls;
import io.leme.gateway.http.Request;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/// The requests for keys. Their clients repeat no write that a server has refused, so the port
/// keeps them away while the gateway starts, and serves them while it stops.
///
/// @param served is open once the gateway has started
/// @param calls the present ones that need no thread
public record KeyServing(
        Predicate<Request> includes,
        CountDownLatch served,
        AtomicReference<LoopCalls> calls,
        LongSupplier nanoTime) {
    /// Of a port that serves no keys.
    public static final KeyServing NONE =
            new KeyServing(
                    _ -> false,
                    new CountDownLatch(0),
                    new AtomicReference<>(LoopCalls.NONE),
                    () -> 0);

    boolean isServed() {
        return served.getCount() == 0;
    }
}
