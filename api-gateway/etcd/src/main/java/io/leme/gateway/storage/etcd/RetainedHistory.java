package io.leme.gateway.storage.etcd;

import io.leme.client.error.ErrorCode;
import io.leme.client.error.StoreException;
import io.leme.client.history.History;
import io.leme.client.history.Location;
import io.leme.client.history.Locator;
import io.leme.client.history.Moment;
import io.leme.client.maintenance.MemberStatus;
import io.leme.gateway.config.HistoryRetention;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Decides how far a store with a retention is compacted, and logs why its history is shorter than
/// the retention, once for each cause.
///
/// Threads: one.
final class RetainedHistory {

    /// The history may take the quota of the store divided by this.
    private static final int QUOTA_SHARE = 4;

    /// From this part of its quota on, a store loses half of its history in each round.
    private static final double NEARLY_FULL = 0.75;

    /// A store keeps only the ordinary window if it is above this part of its quota in two rounds
    /// in a row. Deleted values are freed only when the history begins after their deletion, and
    /// halving would take many rounds.
    private static final double FULL = 0.875;

    /// The retention is searched for pauses in so many steps at most.
    private static final int STEPS = 64;

    private static final Duration MIN_STEP = Duration.ofMinutes(1);

    private final History store;
    private final Supplier<Members> members;
    private final HistoryRetention retention;
    private final Duration interval;
    private final InstantSource clock;
    private final Consumer<String> log;
    private final Set<String> logged = new HashSet<>();

    /// The oldest revision of the store in the last round.
    private long knownOldest = Long.MAX_VALUE;

    private boolean fullInLastRound;

    /// @param sizes of the members that answer; a gateway of `leme up` reaches only its own
    record Members(int count, List<MemberStatus.Size> sizes) {
        /// Requires a majority unless writes fail, because one member's size may be wrong.
        boolean areFull(boolean refusesWrites) {
            return sizes.stream().filter(RetainedHistory::isFull).count()
                    > (refusesWrites ? 0 : count / 2);
        }
    }

    /// @param interval within which a running gateway writes to the store at least once
    RetainedHistory(
            History store,
            Supplier<Members> members,
            HistoryRetention retention,
            Duration interval,
            InstantSource clock,
            Consumer<String> log) {
        this.log = log;
        this.store = store;
        this.members = members;
        this.retention = retention;
        this.interval = interval;
        this.clock = clock;
    }

    /// The revision to compact at; empty if there is nothing to compact.
    ///
    /// @param window the oldest revision of the ordinary API, which is always kept
    /// @param refusesWrites whether the store has just refused a write for lack of space
    OptionalLong compactionUpTo(long window, boolean refusesWrites) {
        Location bounds;
        try {
            bounds = store.locateByArrival(Locator.newest());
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
        long held = bounds.newest().historyBytes() - first.historyBytes();
        long allowed = allowedBytes(held, refusesWrites);
        long oldest = bounds.oldest().revision();
        if (oldest > knownOldest && held < allowed / 2 && isRecent(first)) {
            warn(
                    "another process compacts the store. Give all gateways the same"
                            + " flag, and turn off the store's own compaction");
        }
        // While the history fits, the revisions from before the first stamp stay too.
        long bySize = held <= allowed ? 0 : revisionOf(Locator.historyBytes(allowed));
        long released =
                Math.max(
                        retention.time().map(time -> byTime(time, bounds.newest())).orElse(0L),
                        bySize);
        long revision = Math.min(window, released);
        knownOldest = Math.max(oldest, revision);
        return revision > oldest ? OptionalLong.of(revision) : OptionalLong.empty();
    }

    private OptionalLong withoutTimes(long window, String why) {
        warn(why + ". The store is compacted as without the flag");
        return window > 0 ? OptionalLong.of(window) : OptionalLong.empty();
    }

    /// The state at the start of the retention is kept; 0 if the history is younger.
    ///
    /// Goes back through the times of the revisions, and does not count a long pause between two of
    /// them. That is what a clock that jumps leaves behind, whether it is the store's or this one.
    private long byTime(Duration kept, Moment newest) {
        Duration step = Collections.max(List.of(kept.dividedBy(STEPS), interval, MIN_STEP));
        Instant time = clock.instant();
        Duration left = kept;
        while (true) {
            Instant earlier = time.minus(Collections.min(List.of(step, left)));
            Moment found = store.locateByArrival(Locator.time(earlier)).found();
            if (found == null) {
                return 0;
            }
            Instant written = Objects.requireNonNull(found.time());
            Instant next =
                    found.revision() < newest.revision() ? timeOf(found.revision() + 1) : null;
            Instant replaced = next == null || next.isAfter(time) ? time : next;
            boolean isPause = written.plus(step).isBefore(replaced);
            left = left.minus(Duration.between(isPause ? replaced : earlier, time));
            time = isPause ? written : earlier;
            if (!left.isPositive()) {
                return found.revision();
            }
        }
    }

    private @Nullable Instant timeOf(long revision) {
        Moment found = store.locateByArrival(Locator.revision(revision)).found();
        return found == null ? null : found.time();
    }

    /// Whether a revision is in the younger half of the retention. A gateway with the same flag
    /// never compacts that far, even if its clock differs a little.
    private boolean isRecent(Moment moment) {
        Instant written = Objects.requireNonNull(moment.time());
        return retention
                .time()
                .map(time -> written.isAfter(clock.instant().minus(time.dividedBy(2))))
                .orElse(true);
    }

    /// @param held the bytes of history that the store has
    private long allowedBytes(long held, boolean refusesWrites) {
        long configured = retention.bytes().orElse(Long.MAX_VALUE);
        Members now = members.get();
        boolean full = now.areFull(refusesWrites);
        long allowed =
                full && fullInLastRound
                        ? 0
                        : now.sizes().stream()
                                .mapToLong(each -> roomIn(each, held))
                                .reduce(configured, Math::min);
        fullInLastRound = full;
        if (allowed < Math.min(held, configured)) {
            warn(
                    "the history is cut to a quarter of the store's quota, and"
                            + " further while the store is nearly full");
        }
        return allowed;
    }

    private static boolean isFull(MemberStatus.Size member) {
        return member.quotaBytes() > 0 && member.usedBytes() > member.quotaBytes() * FULL;
    }

    private static long roomIn(MemberStatus.Size member, long held) {
        if (member.quotaBytes() <= 0) {
            return Long.MAX_VALUE;
        }
        long share = member.quotaBytes() / QUOTA_SHARE;
        return member.usedBytes() > member.quotaBytes() * NEARLY_FULL
                ? Math.min(share, held / 2)
                : share;
    }

    private long revisionOf(Locator locator) {
        Moment found = store.locateByArrival(locator).found();
        return found == null ? 0 : found.revision();
    }

    private void warn(String cause) {
        if (logged.add(cause)) {
            log.accept("--history-retention is not met: " + cause + ".");
        }
    }
}
