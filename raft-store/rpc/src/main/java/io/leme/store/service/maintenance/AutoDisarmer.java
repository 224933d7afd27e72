package io.leme.store.service.maintenance;

import io.leme.store.base.Ticker;
import io.leme.store.command.MemberAlarm;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Disarms the NOSPACE alarm of this member (`--auto-disarm`) once a tenth of the quota is free
/// again. While the alarm is raised, it reclaims the space of deleted and compacted data again and
/// again, with pauses as long as the work before them, and of at least 2 s.
///
/// Called by one periodic task.
public final class AutoDisarmer {
    private static final Logger LOG = LoggerFactory.getLogger(AutoDisarmer.class);
    private static final long SHORTEST_REST_NANOS = Duration.ofSeconds(2).toNanos();

    private final MemberAlarm alarm;
    private final Alarms alarms;
    private final SpaceQuota quota;
    private final Supplier<CompletableFuture<Void>> reclaim;
    private final Ticker ticker;
    private CompletableFuture<?> changing = CompletableFuture.completedFuture(null);
    private CompletableFuture<Long> rested = CompletableFuture.completedFuture(Long.MIN_VALUE);

    /// @param reclaim gives free space back to the file system, and completes when that is done
    public AutoDisarmer(
            long member,
            Alarms alarms,
            SpaceQuota quota,
            Supplier<CompletableFuture<Void>> reclaim,
            Ticker ticker) {
        this.alarm = new MemberAlarm(member, MemberAlarm.Kind.NO_SPACE);
        this.alarms = alarms;
        this.quota = quota;
        this.reclaim = reclaim;
        this.ticker = ticker;
    }

    public void run() {
        if (!alarms.known().contains(alarm) || !changing.isDone()) {
            return;
        }
        if (quota.hasRoom()) {
            LOG.info("space is available again: disarming the alarm");
            changing = alarms.change(alarm, false).exceptionally(unknown -> null);
        } else if (rested.isDone() && ticker.nanos() >= rested.join()) {
            long started = ticker.nanos();
            rested = reclaim.get().handle((done, failure) -> restFrom(started));
        }
    }

    /// The end of the pause after work that began at `started`.
    private long restFrom(long started) {
        long now = ticker.nanos();
        return now + Math.max(now - started, SHORTEST_REST_NANOS);
    }
}
