package io.leme.bench.verify.store;

import io.leme.bench.verify.PromiseViolation;
import java.util.Locale;

/// A promise that a check verifies.
public enum Promise {
    LINEARIZABILITY,
    WATCHES,
    LEASES,
    LOCKS,
    EQUAL_MEMBERS,
    SNAPSHOTS,
    LIVENESS;

    public PromiseViolation broken(long nanos, String text) {
        return new PromiseViolation(toString(), nanos, text);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
