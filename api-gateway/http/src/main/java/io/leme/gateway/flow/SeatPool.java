package io.leme.gateway.flow;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// The seats of a gateway, divided among the priority levels.
///
/// A level always gets its nominal seats, and borrows those that others may lend and don't use. A
/// lender does not wait for its seats to come back, so the total is exceeded until the borrower's
/// requests have ended.
///
/// Threads: any. The lock of this object guards all levels.
final class SeatPool {
    private final int allSeats;
    private Map<String, PriorityLevel> levels = Map.of();

    SeatPool(int allSeats) {
        this.allSeats = allSeats;
    }

    /// Replaces the limits. Requests of a level that is gone drain under its last limits.
    ///
    /// @return the levels by name
    synchronized Map<String, PriorityLevel> configure(Map<String, SeatLimits> limits) {
        Map<String, PriorityLevel> next = new HashMap<>();
        limits.forEach((name, each) -> {
            PriorityLevel level = levels.getOrDefault(name, new PriorityLevel(each));
            level.setLimits(each);
            next.put(name, level);
        });
        levels = Map.copyOf(next);
        levels.values().forEach(this::dispatch);
        return levels;
    }

    synchronized boolean trySeat(PriorityLevel level, String flow) {
        return level.trySeat(flow, currentLimit(level));
    }

    /// Waits for a seat.
    ///
    /// @param spare see [PriorityLevel#enqueue]
    /// @return empty if the request has a seat
    Optional<Rejection> awaitSeat(PriorityLevel level, String flow, Duration longest, long spare) {
        var seated = new CountDownLatch(1);
        synchronized (this) {
            if (!level.enqueue(flow, seated, spare)) {
                return Optional.of(
                        level.limits().queued() == 0
                                ? Rejection.CONCURRENCY_LIMIT
                                : Rejection.QUEUE_FULL);
            }
            dispatch(level);
        }
        Rejection reason = Rejection.TIME_OUT;
        try {
            if (seated.await(longest.toNanos(), TimeUnit.NANOSECONDS)) {
                return Optional.empty();
            }
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
            reason = Rejection.CANCELLED;
        }
        synchronized (this) {
            return level.dequeue(flow, seated) ? Optional.of(reason) : Optional.empty();
        }
    }

    synchronized void release(PriorityLevel level, String flow) {
        level.release(flow);
        dispatch(level);
        levels.values().forEach(this::dispatch);
    }

    /// The seats that a level may use at the moment. As in kube-apiserver, at least one.
    synchronized int currentLimit(PriorityLevel level) {
        int available = allSeats + level.claimedSeats();
        for (PriorityLevel each : levels.values()) {
            available -= each.claimedSeats();
        }
        return Math.max(1, Math.clamp(available, level.limits().nominal(), level.limits().upper()));
    }

    private void dispatch(PriorityLevel level) {
        if (level.hasQueued()) {
            level.dispatch(currentLimit(level));
        }
    }
}
