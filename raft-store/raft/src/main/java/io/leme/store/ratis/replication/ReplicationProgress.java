package io.leme.store.ratis.replication;

import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Counts the failed attempts to replicate to a follower that answers, and chooses the [Remedy]
/// without knowing the cause. Ratis would repeat the same attempt for ever.
///
/// It counts attempts and not time, so that a follower that is slow, or whose disk hangs, gets no
/// copy of the state. The number of attempts between two copies doubles.
///
/// Tests: `ReplicationProgressTest`, `ReturningMemberTest`, `CheckpointTest`, `CatchUpTest`.
///
/// Threads: any.
final class ReplicationProgress {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicationProgress.class);

    private static final int ATTEMPTS_BEFORE_PROBE = 8;
    private static final int ATTEMPTS_BEFORE_COPY = 32;

    private static final Duration SHORT_PAUSE = Duration.ofMillis(1);

    /// What the leader does before it sends further entries.
    enum Remedy {
        NONE,
        /// Offers a snapshot that ends before the log, and goes on from what the follower reports
        /// as durable. This helps one that has lost entries that it had acknowledged, and one that
        /// refuses entries until it is asked about the snapshot of an earlier leader.
        PROBE,
        /// Has the follower fetch the present state, which skips the entries that don't arrive.
        COPY
    }

    private final String member;
    private final Duration longPause;
    private long failures;
    private long lowestWanted = Long.MAX_VALUE;
    private boolean warned;
    private volatile Remedy remedy = Remedy.NONE;

    /// @param longPause between the attempts after a probe
    ReplicationProgress(String member, Duration longPause) {
        this.member = member;
        this.longPause = longPause;
    }

    /// Called when the follower has accepted entries, or has committed all.
    synchronized void advanced() {
        if (warned) {
            LOG.info("replication to member {} makes progress again", member);
        }
        warned = false;
        failures = 0;
        lowestWanted = Long.MAX_VALUE;
        remedied();
    }

    /// Going further back is no failure, because that finds the last entry that both logs share.
    synchronized void refused(long wantedIndex) {
        if (wantedIndex < lowestWanted) {
            lowestWanted = wantedIndex;
        } else {
            failed("it refuses what is sent, and asks for entry " + wantedIndex);
        }
    }

    synchronized void failed(String cause) {
        failures++;
        if (failures == ATTEMPTS_BEFORE_PROBE) {
            remedy = Remedy.PROBE;
        } else if (failures >= ATTEMPTS_BEFORE_COPY && Long.bitCount(failures) == 1) {
            remedy = Remedy.COPY;
            warned = true;
            LOG.warn(
                    "replication to member {} has made no progress in {} attempts, and falls back"
                            + " to a copy of the state: {}",
                    member,
                    failures,
                    cause);
        }
    }

    /// Called when entries were neither accepted nor refused in time. A copy would not be faster.
    synchronized void timedOut() {
        if (!warned) {
            LOG.warn(
                    "replication to member {} makes no progress: it acknowledges no entries; check"
                            + " its disk and the network",
                    member);
        }
        warned = true;
    }

    Remedy remedy() {
        return remedy;
    }

    /// Called when the follower has reported its snapshot.
    void remedied() {
        remedy = Remedy.NONE;
    }

    /// The pause after an attempt that has failed.
    synchronized Duration pause() {
        return failures <= ATTEMPTS_BEFORE_PROBE ? SHORT_PAUSE : longPause;
    }
}
