package io.leme.gateway.fault;

import io.leme.gateway.storage.WatchSignal;
import java.time.Duration;
import java.util.Optional;

/// The faults of `Chaos`: only those that a client of Kubernetes has to expect, in amounts under
/// which a correct one reaches its goal within seconds.
final class ChaosMix {
    /// Of equal targets, no more than these get a fault in a row, so that retries get through.
    static final int MAX_IN_A_ROW = 2;

    private static final int UNLIMITED = Integer.MAX_VALUE;

    /// The part of a fault in the mix.
    ///
    /// @param longest the duration is up to this
    /// @param limit most faults of this share for one user and resource. An informer waits twice as
    ///   long after each watch that has failed.
    record Share(FaultType fault, double probability, Duration longest, int limit) {}

    private ChaosMix() {}

    static Share share(FaultType fault, FaultTarget target) {
        boolean deletion = target.event().equals(Optional.of(WatchSignal.ChangeType.DELETED));
        return switch (fault) {
            case CONFLICT -> of(fault, 0.12, 0, UNLIMITED);
            case TOO_MANY_REQUESTS -> of(fault, 0.02, 1000, UNLIMITED);
            case INTERNAL_ERROR -> of(fault, 0.04, 0, UNLIMITED);
            case DELAY -> of(fault, 0.10, 100, UNLIMITED);
            case TIMEOUT_AFTER_WRITE ->
                    of(fault, target.verb().equals("create") ? 0.15 : 0.06, 0, UNLIMITED);
            case STALE_READ -> of(fault, 0.40, 0, UNLIMITED);
            case WATCH_LAG -> of(fault, 0.15, 200, UNLIMITED);
            case WATCH_BREAK -> of(fault, 0.04, 0, 3);
            case WATCH_EXPIRED -> deletion ? of(fault, 0.25, 200, 2) : of(fault, 0.02, 200, 1);
            // A correct client ends when it has lost its lease, and so would not reach its goal.
            case LOST_LEASE, CHAOS -> of(fault, 0, 0, 0);
        };
    }

    private static Share of(FaultType fault, double probability, int longestMillis, int limit) {
        return new Share(fault, probability, Duration.ofMillis(longestMillis), limit);
    }
}
