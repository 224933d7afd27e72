package io.leme.gateway.history.store;

import io.leme.client.maintenance.FollowProgress;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Warns in each response of the API while the store is a standby that is behind its source.
///
/// Threads: any.
public final class SourceLagHandler implements Handler {
    private static final long MAX_AGE_NANOS = Duration.ofSeconds(1).toNanos();

    private final Supplier<CompletableFuture<FollowProgress>> store;
    private final LongSupplier nanoTime;
    private final Handler routes;
    private CompletableFuture<Boolean> behind = CompletableFuture.completedFuture(false);
    private long askedNanos;

    public SourceLagHandler(
            Supplier<CompletableFuture<FollowProgress>> store,
            LongSupplier nanoTime,
            Handler routes) {
        this.store = store;
        this.nanoTime = nanoTime;
        this.routes = routes;
        this.askedNanos = nanoTime.getAsLong() - MAX_AGE_NANOS;
    }

    @Override
    public Reply handle(Exchange exchange) {
        if (exchange.request().path().startsWith("/api") && isBehind().join()) {
            exchange.warn(StoreStatus.BEHIND);
        }
        return routes.handle(exchange);
    }

    /// The last answer stands while there is no new one, which etcd never gives.
    private synchronized CompletableFuture<Boolean> isBehind() {
        if (behind.isDone() && nanoTime.getAsLong() - askedNanos >= MAX_AGE_NANOS) {
            boolean last = behind.join();
            askedNanos = nanoTime.getAsLong();
            behind =
                    StoreStatus.briefly(store.get())
                            .thenApply(FollowProgress::isBehind)
                            .exceptionally(_ -> last);
        }
        return behind;
    }
}
