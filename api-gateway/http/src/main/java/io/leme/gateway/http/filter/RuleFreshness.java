package io.leme.gateway.http.filter;

import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.workqueue.ExponentialBackoff;
import io.leme.machinery.workqueue.QueueThreads;
import io.leme.machinery.workqueue.WorkQueue;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tracks the maximum age of the cached rules: roles, policies and the like. They are fresh while a
/// confirmation against the store has succeeded that began less than the maximum age ago. So a
/// change of the rules holds for all requests that begin that long after it.
///
/// Requests start the next confirmation when half of that time is over, so they don't wait for it,
/// and an idle gateway asks the store nothing.
///
/// Threads: any. At most one thread confirms, and repeats that until it succeeds.
public final class RuleFreshness implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RuleFreshness.class);

    private static final ExponentialBackoff BACKOFF =
            ExponentialBackoff.upTo(Duration.ofMillis(100));
    private static final int MAX_WAITING = 1024;

    private final Confirmation confirmation;
    private final long maxAgeNanos;
    private final LongSupplier nanoTime;
    private final AtomicBoolean renewing = new AtomicBoolean();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition confirmed = lock.newCondition();
    private final WorkQueue<String> renewals =
            new WorkQueue<>(QueueThreads.virtual("rule-freshness"), 1, BACKOFF, _ -> renew());
    private volatile long confirmedNanos;
    private boolean warned;
    private int waiting;

    /// Compares the cached rules with the store.
    @FunctionalInterface
    public interface Confirmation {
        /// @return whether all rules that were stored before the call are in effect
        /// @throws ApiException if the store can't be read
        boolean confirm() throws InterruptedException;
    }

    /// @param maxAge zero for no limit
    /// @param readNanos a time before the rules were first read
    public RuleFreshness(
            Confirmation confirmation, Duration maxAge, LongSupplier nanoTime, long readNanos) {
        this.maxAgeNanos = maxAge.isZero() ? Long.MAX_VALUE : maxAge.toNanos();
        this.confirmation = confirmation;
        this.nanoTime = nanoTime;
        this.confirmedNanos = readNanos;
    }

    /// Never waits.
    boolean isFresh() {
        long age = ageNanos();
        if (age >= maxAgeNanos / 2 && renewing.compareAndSet(false, true)) {
            renewals.add("roles and policies");
        }
        return age < maxAgeNanos;
    }

    /// Whether requests that need the rules can be served now, or after a short wait.
    public boolean isConfirmed() {
        try {
            return awaitFresh(Duration.ofSeconds(2));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// @return false after the timeout, and at once if too many callers wait
    boolean awaitFresh(Duration timeout) throws InterruptedException {
        long left = timeout.toNanos();
        lock.lock();
        try {
            waiting++;
            while (!isFresh()) {
                if (left <= 0 || waiting > MAX_WAITING) {
                    return false;
                }
                left = confirmed.awaitNanos(left);
            }
            return true;
        } finally {
            waiting--;
            lock.unlock();
        }
    }

    private long ageNanos() {
        return nanoTime.getAsLong() - confirmedNanos;
    }

    private boolean renew() throws InterruptedException {
        if (attempt()) {
            finishRenewal();
            return true;
        }
        if (!warned && ageNanos() >= maxAgeNanos) {
            warned = true;
            LOG.warn("Requests are refused until the store confirms roles and policies.");
        }
        return false;
    }

    private boolean attempt() throws InterruptedException {
        long start = nanoTime.getAsLong();
        try {
            boolean current = confirmation.confirm();
            if (current) {
                confirmedNanos = start;
            }
            return current;
        } catch (ApiException failure) {
            LOG.debug("Can't confirm roles and policies: {}", failure.status().message());
            return false;
        }
    }

    /// A caller that still finds the rules too old, because the confirmation was slow, starts the
    /// next one.
    private void finishRenewal() {
        lock.lock();
        try {
            warned = false;
            renewing.set(false);
            confirmed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        renewals.close();
    }
}
