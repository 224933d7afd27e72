package io.leme.bench.verify.store;

/// What a client has done with a lease, or was told about it.
///
/// @param revision of the response to a revocation; 0 for other kinds
record LeaseFact(long lease, Kind kind, long nanos, long revision) {
    enum Kind {
        GRANTED,

        /// The lease lasts until that time: when a grant or a renewal was sent, plus the time to
        /// live of its response.
        PROMISED,

        /// The client has sent a request that may end the lease or delete its lock.
        RELEASED,

        /// The client was told that the lease does not exist.
        GONE,

        REVOKED
    }

    LeaseFact(long lease, Kind kind, long nanos) {
        this(lease, kind, nanos, 0);
    }
}
