package io.leme.gateway.flow;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;

/// The running and the waiting requests of a priority level.
///
/// Each flow has a queue of its own, where kube-apiserver hashes flows onto shared queues. A free
/// seat goes to the waiting flow that holds the fewest, and among equal ones to each in turn.
///
/// Threads: guarded by the lock of [SeatPool].
final class PriorityLevel {
    /// One flow leaves an eighth of the seats to the others, because running requests may take long
    /// and can't be displaced.
    private static final int RESERVE_DIVISOR = 8;

    private final Map<String, Integer> seatsByFlow = new HashMap<>();
    private final SequencedMap<String, Deque<Runnable>> queues = new LinkedHashMap<>();
    private final Set<Runnable> inSparePlaces = new HashSet<>();
    private SeatLimits limits;
    private int seats;
    private int queued;

    PriorityLevel(SeatLimits limits) {
        this.limits = limits;
    }

    SeatLimits limits() {
        return limits;
    }

    void setLimits(SeatLimits changed) {
        limits = changed;
    }

    /// The seats that other levels can't borrow at the moment.
    int claimedSeats() {
        return Math.max(seats, limits.lower());
    }

    int usedSparePlaces() {
        return inSparePlaces.size();
    }

    boolean hasQueued() {
        return queued > 0;
    }

    /// @param limit seats that the level may use at the moment
    boolean trySeat(String flow, int limit) {
        if (seats >= limit || seatsOf(flow) >= limit - limit / RESERVE_DIVISOR) {
            return false;
        }
        seats++;
        seatsByFlow.merge(flow, 1, Integer::sum);
        return true;
    }

    void release(String flow) {
        seats--;
        seatsByFlow.computeIfPresent(flow, (_, held) -> held == 1 ? null : held - 1);
    }

    /// @param seated runs when the request has a seat, and must not block
    /// @param spare places for this request beyond the limits; a flow gets as many as stay free
    /// @return false if the queue is full
    boolean enqueue(String flow, Runnable seated, long spare) {
        Deque<Runnable> queue = queues.get(flow);
        int own = queue == null ? 0 : queue.size();
        if (queued - inSparePlaces.size() >= limits.queued() || own >= limits.queuedPerFlow()) {
            if (limits.queued() == 0 || own + inSparePlaces.size() >= spare) {
                return false;
            }
            inSparePlaces.add(seated);
        }
        queues.computeIfAbsent(flow, _ -> new ArrayDeque<>()).add(seated);
        queued++;
        return true;
    }

    /// @return false if the request has got a seat meanwhile
    boolean dequeue(String flow, Runnable seated) {
        Deque<Runnable> queue = queues.get(flow);
        if (queue == null || !queue.remove(seated)) {
            return false;
        }
        if (queue.isEmpty()) {
            queues.remove(flow);
        }
        inSparePlaces.remove(seated);
        queued--;
        return true;
    }

    /// Seats waiting requests, up to the limit.
    void dispatch(int limit) {
        while (queued > 0 && seats < limit) {
            String flow = nextFlow();
            if (!trySeat(flow, limit)) {
                return;
            }
            Deque<Runnable> queue = Objects.requireNonNull(queues.remove(flow));
            inSparePlaces.remove(queue.element());
            queue.remove().run();
            queued--;
            if (!queue.isEmpty()) {
                queues.putLast(flow, queue);
            }
        }
    }

    /// The first waiting flow of those that hold the fewest seats. Thousands of kubelets may wait,
    /// but the search ends after at most as many flows as there are seats.
    private String nextFlow() {
        String next = queues.firstEntry().getKey();
        for (String flow : queues.keySet()) {
            if (seatsOf(next) == 0) {
                break;
            }
            if (seatsOf(flow) < seatsOf(next)) {
                next = flow;
            }
        }
        return next;
    }

    private int seatsOf(String flow) {
        return seatsByFlow.getOrDefault(flow, 0);
    }
}
