package io.leme.store.ratis.leadership;

/// Decides whether a leader has lost its quorum: none has replied for an election timeout.
///
/// A leader that did not run for a part of that time doesn't take the silence for a proof, because
/// the others may have lacked processors too. It asks again, and waits for another timeout.
///
/// Called by one thread.
final class LostQuorumDetector {
    /// A tenth of the timeout is no longer than between two heartbeats.
    private static final int MIN_LOST_PARTS = 10;

    private final ElectionTimeout timeout;
    private long lastSilenceNanos;
    private long lostWhenHeardNanos;
    private long askedNanos;
    private boolean asked;

    enum Verdict {
        HAS_QUORUM,
        ASK_AGAIN,
        LOST
    }

    LostQuorumDetector(ElectionTimeout timeout) {
        this.timeout = timeout;
    }

    /// @param silenceNanos time since a quorum has replied
    /// @param lostNanos time, since the start, in which this process did not run
    Verdict check(long silenceNanos, long lostNanos) {
        if (silenceNanos < lastSilenceNanos) {
            timeout.silenceEnded(lastSilenceNanos);
            lostWhenHeardNanos = lostNanos;
            asked = false;
        }
        lastSilenceNanos = silenceNanos;
        if (silenceNanos <= timeout.nanos()
                || (asked && silenceNanos - askedNanos <= timeout.nanos())) {
            return Verdict.HAS_QUORUM;
        }
        if (asked || lostNanos - lostWhenHeardNanos < timeout.nanos() / MIN_LOST_PARTS) {
            return Verdict.LOST;
        }
        asked = true;
        askedNanos = silenceNanos;
        return Verdict.ASK_AGAIN;
    }

    /// Called while this member doesn't lead, or has just begun to.
    void reset(long lostNanos) {
        lastSilenceNanos = 0;
        lostWhenHeardNanos = lostNanos;
        asked = false;
    }
}
