package io.leme.bench.verify;

import io.leme.bench.verify.RoundReport.GuaranteeViolation;
import java.util.Locale;

/// A guarantee that a check verifies.
public enum Guarantee {
    LINEARIZABILITY,
    WATCHES,
    LEASES,
    LOCKS,
    EQUAL_MEMBERS,
    SNAPSHOTS,
    PROMOTION,
    LIVENESS,

    /// No server exits by itself.
    CRASH,

    /// A fault explains each error.
    ANSWERS,

    // Those of gateways.
    ABANDONED_WRITES,
    RULES,
    ALLOCATIONS,
    QUOTA,
    RECREATION,
    RESTORE;

    /// @param format see [MessageText#format]
    public GuaranteeViolation broken(long nanos, String format, Object... values) {
        return new GuaranteeViolation(this, nanos, MessageText.format(format, values));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
