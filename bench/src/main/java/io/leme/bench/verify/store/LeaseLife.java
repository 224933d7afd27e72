package io.leme.bench.verify.store;

import java.util.OptionalLong;

/// The state of a lease, as observed by its client.
///
/// @param promisedUntil the latest time that a grant or a renewal has promised: when it was sent,
///   plus the time to live of its response
/// @param released when the client first sent a request that may end the lease or delete its lock
/// @param reportedGone when it was first told that the lease does not exist
/// @param revokedAtRevision of the response to its revocation
record LeaseLife(
        long id,
        long promisedUntil,
        OptionalLong released,
        OptionalLong reportedGone,
        OptionalLong revokedAtRevision) {

    /// Whether the store may have ended the lease by that time.
    boolean mayHaveEnded(long nanos) {
        return nanos - promisedUntil >= 0
                || (released.isPresent() && nanos - released.getAsLong() >= 0);
    }
}
