package io.leme.bench.verify.store;

import io.leme.bench.verify.GuaranteeViolation;
import java.util.Locale;

/// A guarantee that a check verifies.
enum Guarantee {
    LINEARIZABILITY,
    WATCHES,
    LEASES,
    LOCKS,
    EQUAL_MEMBERS,
    SNAPSHOTS,
    PROMOTION,
    LIVENESS;

    GuaranteeViolation broken(long nanos, String text) {
        return new GuaranteeViolation(toString(), nanos, text);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
