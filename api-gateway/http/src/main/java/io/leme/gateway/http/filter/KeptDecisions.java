package io.leme.gateway.http.filter;

import io.leme.gateway.authn.RevocationCheck;
import io.leme.gateway.flow.RequestLimiter;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.request.RequestInfo;
import io.leme.gateway.telemetry.RequestMeasurement;
import io.leme.gateway.telemetry.RequestMeters;
import io.leme.gateway.telemetry.RequestMetrics;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.meta.status.ApiException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/// Decides about a verb in a namespace once, for the further requests of a caller, which then pass
/// no filters and need no thread. They still take a seat, and are measured.
///
/// A decision is made by the filters that decide about all requests, for no name in particular. So
/// it takes authorizers that refuse no name of what they allow for all. A request that the audit
/// policy might record gets none.
///
/// Threads: any.
public final class KeptDecisions {
    /// Bounds all that ends a decision without a notice: the deletion of a token's pod or node, and
    /// a change of keys, authorities or flow schemas.
    public static final Duration LIFETIME = Duration.ofSeconds(1);

    private final HandlerChain.Parts parts;
    private final Handler filters;
    private final RequestMetrics metrics;
    private final LongSupplier changes;
    private final LongSupplier nanoTime;

    /// @param changes counts those of roles, bindings, service accounts and Secrets, after they
    ///   take effect
    public KeptDecisions(
            HandlerChain.Parts parts,
            Features features,
            RequestMetrics metrics,
            LongSupplier changes,
            LongSupplier nanoTime) {
        this.parts = parts;
        this.filters = HandlerChain.recheck(_ -> Reply.text(Reply.OK, ""), parts, features);
        this.metrics = metrics;
        this.changes = changes;
        this.nanoTime = nanoTime;
    }

    /// Whether [#decide] would not have to wait for the store to confirm the rules.
    public boolean canDecide() {
        return parts.rules().isFresh();
    }

    /// May wait.
    ///
    /// @param info of a request without a name
    /// @return empty if such requests have to pass the filters, also if these refuse them
    public Optional<Permit> decide(Request request, RequestInfo.OfResource info) {
        long nanos = nanoTime.getAsLong();
        long version = changes.getAsLong();
        var exchange = new Exchange(request);
        exchange.setInfo(info);
        try {
            var _ = filters.handle(exchange);
        } catch (ApiException refused) {
            return Optional.empty();
        }
        User caller = exchange.impersonator().orElse(exchange.user());
        return parts.trail().ignoresAllNames(caller, AuditFilter.describe(exchange))
                        && !AuditIdFilter.isNeededFor(request)
                ? Optional.of(new Permit(exchange, info, nanos, version))
                : Optional.empty();
    }

    /// The decision that a caller may use a verb.
    public final class Permit {
        private final User user;
        private final Optional<User> impersonator;
        private final RevocationCheck revocation;
        private final RequestLimiter.Seats seats;
        private final RequestMeters ofName;
        private final RequestMeters ofMany;
        private final long decidedNanos;
        private final long lifetimeNanos;
        private final long version;

        private Permit(Exchange allowed, RequestInfo.OfResource info, long nanos, long version) {
            this.user = allowed.user();
            this.impersonator = allowed.impersonator();
            this.revocation = allowed.revocation();
            this.seats = parts.flows().seats(user, AuthorizationFilter.action(info));
            this.ofName = metrics.of(MetricsFilter.labels(info, true));
            this.ofMany = metrics.of(MetricsFilter.labels(info, false));
            this.decidedNanos = nanos;
            Instant now = parts.clock().instant();
            this.lifetimeNanos =
                    allowed.expiry().isBefore(now.plus(LIFETIME))
                            ? Duration.between(now, allowed.expiry()).toNanos()
                            : LIFETIME.toNanos();
            this.version = version;
        }

        public User user() {
            return user;
        }

        public Optional<User> impersonator() {
            return impersonator;
        }

        /// Has to be asked for each request, when it has its seat. Never waits.
        public boolean holds() {
            return nanoTime.getAsLong() - decidedNanos < lifetimeNanos
                    && changes.getAsLong() == version
                    && revocation.status() == RevocationCheck.Status.GOOD
                    && parts.rules().isFresh();
        }

        /// Asks for the seat of a request.
        ///
        /// @param named whether the request is for one name
        /// @return empty if the request is refused
        public Optional<Admission> admit(boolean named) {
            long arrived = nanoTime.getAsLong();
            var seated = new CompletableFuture<Long>();
            return seats.take(() -> seated.complete(nanoTime.getAsLong() - arrived))
                    .map(release ->
                            new Admission(named ? ofName : ofMany, arrived, seated, release));
        }
    }

    /// A request that has a seat, or waits for one.
    public final class Admission {
        private final RequestMeters meters;
        private final long arrivedNanos;
        private final CompletableFuture<Long> seated;
        private final Runnable release;
        private final RequestMeasurement measurement = metrics.begin(false);
        private final AtomicBoolean ended = new AtomicBoolean();

        private Admission(
                RequestMeters meters,
                long arrivedNanos,
                CompletableFuture<Long> seated,
                Runnable release) {
            this.meters = meters;
            this.arrivedNanos = arrivedNanos;
            this.seated = seated;
            this.release = release;
            var _ = seated.thenAccept(measurement::admitAfter);
        }

        /// Completes on a thread that may hold a lock.
        public CompletableFuture<?> seated() {
            return seated;
        }

        /// Frees the seat of a request that is answered, and counts it.
        public void end(int code) {
            if (leave()) {
                meters.count(code, false);
                meters.time(
                        Duration.ofNanos(nanoTime.getAsLong() - arrivedNanos), measurement, false);
            }
        }

        /// Frees the seat, or the place in the queue.
        ///
        /// @return false if that has been done before
        public boolean leave() {
            if (ended.getAndSet(true)) {
                return false;
            }
            release.run();
            measurement.end();
            return true;
        }
    }
}
