package io.leme.store.service;

import io.leme.store.fairness.Flow;
import io.leme.store.fairness.Requester;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// Admits grants up to a limit, and then from a reserve of which a connection gets half of what the
/// others leave. Leases have no owner, so a connection is charged for its grants from the reserve
/// until the leases are below the limit again.
///
/// Threads: any.
final class LeaseLimit {
    private static final int RESERVE_DIVISOR = 16;
    private static final int MAX_CONNECTIONS = 1024;

    private final long limit;
    private final Requester.Source requesters;

    /// The connection that has not asked for the longest time comes first.
    private final SequencedMap<Flow, Long> grants = new LinkedHashMap<>();

    LeaseLimit(long limit, Requester.Source requesters) {
        this.limit = limit;
        this.requesters = requesters;
    }

    /// Tells whether the current call may add a lease to so many `leases`, and charges it if so.
    synchronized boolean tryAdmit(long leases) {
        if (leases < limit) {
            if (!grants.isEmpty()) {
                grants.clear();
            }
            return true;
        }

        Flow connection = requesters.current("").flow();
        long granted = grants.getOrDefault(connection, 0L);
        boolean admitted = granted < limit + limit / RESERVE_DIVISOR - leases;
        grants.putLast(connection, admitted ? granted + 1 : granted);
        if (grants.size() > MAX_CONNECTIONS) {
            grants.pollFirstEntry();
        }
        return admitted;
    }
}
