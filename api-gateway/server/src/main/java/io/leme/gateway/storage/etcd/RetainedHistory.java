package io.leme.gateway.storage.etcd;

import io.leme.client.error.ErrorCode;
import io.leme.client.error.StoreException;
import io.leme.client.history.History;
import io.leme.client.history.Location;
import io.leme.client.history.Locator;
import io.leme.client.history.Moment;
import io.leme.client.maintenance.MemberStatus;
import io.leme.gateway.config.HistoryRetention;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides how far a store with a retention is compacted, and logs why its history is shorter than
/// the retention, once for each cause.
///
/// Threads: one.
final class RetainedHistory {
    private static final Logger LOG = LoggerFactory.getLogger(RetainedHistory.class);

    /// The history may take the quota of the store divided by this.
    private static final int QUOTA_SHARE = 4;

    /// From this part of its quota on, a store loses half of its history in each round.
    private static final double NEARLY_FULL = 0.75;

    private static final String SHORT = "--history-retention is not met: ";

    private final History store;
    private final Supplier<List<MemberStatus.Size>> members;
    private final HistoryRetention retention;
    private final InstantSource clock;
    private final Set<String> logged = new HashSet<>();

    /// The oldest revision of the store in the last round.
    private long knownOldest = Long.MAX_VALUE;

    RetainedHistory(
            History store,
            Supplier<List<MemberStatus.Size>> members,
            HistoryRetention retention,
            InstantSource clock) {
        this.store = store;
        this.members = members;
        this.retention = retention;
        this.clock = clock;
    }

    /// The revision to compact at; empty if there is nothing to compact.
    ///
    /// @param window the oldest revision of the ordinary API, which is always kept
    OptionalLong compactionUpTo(long window) {
        Location bounds;
        try {
            bounds = store.locate(Locator.newest());
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.UNIMPLEMENTED) {
                throw failure;
            }
            return withoutTimes(window, "the store is an etcd, or an earlier release of Leme");
        }
        Moment first = bounds.oldestStamped();
        if (first == null) {
            return withoutTimes(
                    window, "revisions get times when all members of the store are upgraded");
        }
        long released = Math.max(byTime(), bySize(first, bounds.newest()));
        long oldest = bounds.oldest().revision();
        if (oldest > Math.max(knownOldest, released)) {
            warn(
                    "another process compacts the store. Give all gateways the same"
                            + " flag, and turn off the compaction of kube-apiservers and of the"
                            + " store itself");
        }
        long revision = Math.min(window, released);
        knownOldest = Math.max(oldest, revision);
        return revision > oldest ? OptionalLong.of(revision) : OptionalLong.empty();
    }

    private OptionalLong withoutTimes(long window, String why) {
        warn(why + ". The store is compacted as without the flag");
        return window > 0 ? OptionalLong.of(window) : OptionalLong.empty();
    }

    /// The state at the start of the retention is kept; 0 if the history is younger.
    private long byTime() {
        return retention
                .time()
                .map(time -> revisionOf(Locator.time(clock.instant().minus(time))))
                .orElse(0L);
    }

    /// 0 while the history fits, so that the revisions from before the first stamp stay.
    private long bySize(Moment first, Moment newest) {
        long held = newest.historyBytes() - first.historyBytes();
        long configured = retention.bytes().orElse(Long.MAX_VALUE);
        long allowed = configured;
        for (MemberStatus.Size each : members.get()) {
            if (each.quotaBytes() > 0) {
                boolean nearlyFull = each.usedBytes() > each.quotaBytes() * NEARLY_FULL;
                allowed =
                        Math.min(
                                allowed,
                                Math.min(
                                        each.quotaBytes() / QUOTA_SHARE,
                                        nearlyFull ? held / 2 : Long.MAX_VALUE));
            }
        }
        if (held <= allowed) {
            return 0;
        }
        if (allowed < configured) {
            warn(
                    "the history is cut to a quarter of the store's quota, and further"
                            + " while the store is nearly full");
        }
        return revisionOf(Locator.historyBytes(allowed));
    }

    private long revisionOf(Locator locator) {
        Moment found = store.locate(locator).found();
        return found == null ? 0 : found.revision();
    }

    private void warn(String cause) {
        if (logged.add(cause)) {
            LOG.warn("{}{}.", SHORT, cause);
        }
    }
}
