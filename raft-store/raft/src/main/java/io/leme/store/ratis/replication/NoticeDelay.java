package io.leme.store.ratis.replication;

import io.leme.store.base.DelayedExecutor;
import io.leme.store.base.Ticker;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Omits notices to an idle follower ([NoticeDemand]) during a run of writes, because each entry
/// carries the commit index. The last notice of the run is sent after [#DELAY], or as soon as the
/// follower stops being idle.
///
/// Threads: any. Notices are sent without the lock.
final class NoticeDelay {
    static final Duration DELAY = Duration.ofMillis(25);

    /// A longer pause ends a run.
    static final Duration END_OF_RUN = Duration.ofMillis(100);

    /// The first notices of a run are sent at once, so that single writes show on all members.
    static final int PROMPT_NOTICES = 4;

    private final Ticker ticker;
    private final DelayedExecutor alarm;
    private @Nullable Runnable held;
    private long heldIndex;
    private boolean idle;
    private boolean alarmSet;
    private int inRun;
    private long lastNanos;

    NoticeDelay(Ticker ticker, DelayedExecutor alarm) {
        this.ticker = ticker;
        this.alarm = alarm;
    }

    /// Holds the notice with the highest index.
    ///
    /// @return false if the caller has to send this one now
    synchronized boolean tryHold(long index, Runnable notice) {
        long now = ticker.nanos();
        if (now - lastNanos > END_OF_RUN.toNanos()) {
            inRun = 0;
        }
        lastNanos = now;
        inRun = Math.min(inRun, PROMPT_NOTICES) + 1;
        if (!idle || inRun <= PROMPT_NOTICES) {
            return false;
        }
        if (held == null || index >= heldIndex) {
            held = notice;
            heldIndex = index;
        }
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
