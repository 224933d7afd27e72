package io.leme.store.ratis.replication;

import io.leme.store.base.Ticker;
import io.leme.store.consensus.groupcommit.BatchDelay;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Spares an idle follower ([NoticeDemand]) the notices in a run of writes, in which each entry
/// tells it of the commits before. The last notice of the run leaves [#DELAY] late, or when the
/// follower asks for it.
///
/// Threads: any. Notices are sent without the lock.
final class NoticeDelay {
    static final Duration DELAY = Duration.ofMillis(25);

    /// A longer pause ends a run.
    static final Duration END_OF_RUN = Duration.ofMillis(100);

    /// So many notices of a run leave at once, so that a few writes are seen on all members.
    static final int PROMPT_NOTICES = 4;

    private final Ticker ticker;
    private final BatchDelay.Alarm alarm;
    private @Nullable Runnable held;
    private boolean idle;
    private boolean alarmSet;
    private int inRun;
    private long lastNanos;

    NoticeDelay(Ticker ticker, BatchDelay.Alarm alarm) {
        this.ticker = ticker;
        this.alarm = alarm;
    }

    /// Keeps a notice in place of the one before, unless the caller has to send it now.
    synchronized boolean tryHold(Runnable notice) {
        long now = ticker.nanos();
        if (now - lastNanos > END_OF_RUN.toNanos()) {
            inRun = 0;
        }
        lastNanos = now;
        inRun = Math.min(inRun, PROMPT_NOTICES) + 1;
        if (!idle || inRun <= PROMPT_NOTICES) {
            return false;
        }
        held = notice;
        if (!alarmSet) {
            alarmSet = true;
            alarm.after(DELAY, this::ring);
        }
        return true;
    }

    void setIdle(boolean isIdle) {
        change(isIdle).ifPresent(Runnable::run);
    }

    private synchronized Optional<Runnable> change(boolean isIdle) {
        idle = isIdle;
        return take();
    }

    private void ring() {
        takeIfDue().ifPresent(Runnable::run);
    }

    private synchronized Optional<Runnable> takeIfDue() {
        Duration left = DELAY.minusNanos(ticker.nanos() - lastNanos);
        alarmSet = held != null && left.isPositive();
        if (alarmSet) {
            alarm.after(left, this::ring);
            return Optional.empty();
        }
        return take();
    }

    private Optional<Runnable> take() {
        Optional<Runnable> taken = Optional.ofNullable(held);
        held = null;
        return taken;
    }
}
