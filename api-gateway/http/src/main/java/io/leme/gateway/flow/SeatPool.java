package io.leme.gateway.flow;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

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

    /// @param seated runs with the lock held, perhaps before this returns
    /// @param spare see [PriorityLevel#enqueue]; all levels share these places
    /// @return empty if the request has a seat, or waits for one
    synchronized Optional<Rejection> enqueue(
            PriorityLevel level, String flow, Runnable seated, long spare) {
        long left = spare;
        for (PriorityLevel other : levels.values()) {
            left -= other.equals(level) ? 0 : other.usedSparePlaces();
        }
        if (!level.enqueue(flow, seated, left)) {
            return Optional.of(
                    level.limits().queued() == 0
                            ? Rejection.CONCURRENCY_LIMIT
                            : Rejection.QUEUE_FULL);
        }
        dispatch(level);
        return Optional.empty();
    }

    /// @return false if the request has got a seat meanwhile
    synchronized boolean dequeue(PriorityLevel level, String flow, Runnable seated) {
        return level.dequeue(flow, seated);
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
