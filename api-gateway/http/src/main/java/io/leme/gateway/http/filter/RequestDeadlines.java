package io.leme.gateway.http.filter;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The deadlines of the requests in progress. One timer serves all of them: it is set to the
/// earliest deadline, and interrupts the threads of the requests that have missed theirs. Requests
/// that end in time, which nearly all do, wake no thread and leave nothing behind.
///
/// Threads: any thread opens and ends deadlines. The lock guards the timer only.
final class RequestDeadlines implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RequestDeadlines.class);

    private final LongSupplier nanoTime;
    private final Set<Deadline> open = ConcurrentHashMap.newKeySet();
    private final ScheduledThreadPoolExecutor timer;
    private volatile @Nullable Alarm alarm;

    /// The time that the timer is set to.
    private record Alarm(long nanos, Future<?> task) {}

    RequestDeadlines(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        timer =
                new ScheduledThreadPoolExecutor(
                        1, Thread.ofPlatform().daemon().name("deadlines").factory());
        timer.setRemoveOnCancelPolicy(true);
    }

    /// The deadline of one request.
    static final class Deadline {
        private final Thread worker;
        private final long nanos;
        private boolean missed;
        private boolean ended;

        private Deadline(Thread worker, long nanos) {
            this.worker = worker;
            this.nanos = nanos;
        }

        /// Makes the request miss its deadline now, unless it has ended.
        synchronized void interrupt() {
            if (!ended) {
                missed = true;
                worker.interrupt();
            }
        }

        synchronized boolean isMissed() {
            return missed;
        }

        /// The thread is not interrupted after this call.
        private synchronized void end() {
            ended = true;
        }
    }

    /// Interrupts the current thread after this time, unless [#end] is called before.
    Deadline start(long nanosFromNow) {
        Deadline deadline =
                new Deadline(Thread.currentThread(), nanoTime.getAsLong() + nanosFromNow);
        open.add(deadline);
        Alarm next = alarm;
        if (next == null || deadline.nanos - next.nanos < 0) {
            setAlarm(deadline.nanos);
        }
        return deadline;
    }

    void end(Deadline deadline) {
        open.remove(deadline);
        deadline.end();
    }

    private synchronized void setAlarm(long nanos) {
        Alarm next = alarm;
        if (next != null && nanos - next.nanos >= 0) {
            return;
        }
        clearAlarm();
        try {
            long delay = nanos - nanoTime.getAsLong();
            alarm = new Alarm(nanos, timer.schedule(this::check, delay, TimeUnit.NANOSECONDS));
        } catch (RejectedExecutionException stopping) {
            LOG.debug("No deadline is set, because the gateway is stopping", stopping);
        }
    }

    private void clearAlarm() {
        Alarm next = alarm;
        if (next != null) {
            next.task.cancel(false);
            alarm = null;
        }
    }

    /// Interrupts the threads of late requests, and sets the alarm for the others.
    ///
    /// The alarm is cleared before the deadlines are read: a deadline that is added meanwhile is
    /// either read here, or finds no alarm and sets it.
    private synchronized void check() {
        clearAlarm();
        long now = nanoTime.getAsLong();
        Deadline earliest = null;
        for (Deadline each : open) {
            if (each.nanos - now <= 0) {
                each.interrupt();
            } else if (earliest == null || each.nanos - earliest.nanos < 0) {
                earliest = each;
            }
        }
        if (earliest != null) {
            setAlarm(earliest.nanos);
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
