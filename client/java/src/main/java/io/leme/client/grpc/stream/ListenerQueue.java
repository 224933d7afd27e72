package io.leme.client.grpc.stream;

import io.leme.client.grpc.log.FailureLog;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Queue of calls to one listener, made one at a time, in order, on the client's executor.
///
/// It accepts every call, and reports when the pending calls weigh more than its limit. The
/// producer then has to pause until `onRoom` runs. No call is made before [#drain], so that the
/// queue can be filled under a lock and drained after its release. Any thread may do either.
final class ListenerQueue {
    private static final Logger LOG = LoggerFactory.getLogger(ListenerQueue.class);

    /// Bounds how long one busy listener occupies a thread that others wait for.
    private static final int MAX_CALLS_PER_TASK = 64;

    private final Consumer<Runnable> executor;
    private final long limit;
    private final Runnable onRoom;
    private final Queue<PendingCall> pending = new ArrayDeque<>();
    private long pendingWeight;
    private boolean limitExceeded;
    private boolean draining;
    private boolean completed;
    private boolean paused;
    private boolean cleared;

    private record PendingCall(long weight, Runnable call) {}

    /// @param limit weight of the calls that may be pending
    /// @param onRoom runs on the executor when half of the limit is free again after it was
    ///   exceeded
    ListenerQueue(Consumer<Runnable> executor, long limit, Runnable onRoom) {
        this.executor = executor;
        this.limit = limit;
        this.onRoom = onRoom;
    }

    /// Adds a call, unless the queue is completed.
    ///
    /// @return whether the limit is exceeded, so that the producer has to pause
    synchronized boolean add(long weight, Runnable call) {
        if (completed) {
            return false;
        }
        pending.add(new PendingCall(weight, call));
        pendingWeight += weight;
        limitExceeded = limitExceeded || pendingWeight > limit;
        return limitExceeded;
    }

    /// Adds the last call, after the pending ones. Later calls are ignored.
    synchronized void complete(Runnable lastCall) {
        add(0, lastCall);
        completed = true;
    }

    /// Begins no further call until [#resume]. A queue that was cleared does not pause, because
    /// only the calls that report its end are left.
    synchronized void pause() {
        paused = !cleared;
    }

    void resume() {
        synchronized (this) {
            paused = false;
        }
        drain();
    }

    /// Drops the pending calls, unless the queue is completed.
    synchronized void clear() {
        if (!completed) {
            cleared = true;
            paused = false;
            pending.clear();
            pendingWeight = 0;
        }
    }

    /// Makes the pending calls, on the executor.
    void drain() {
        synchronized (this) {
            if (draining || paused || pending.isEmpty()) {
                return;
            }
            draining = true;
        }
        executor.accept(this::drainSome);
    }

    private void drainSome() {
        for (int i = 0; i < MAX_CALLS_PER_TASK && callNext(); i++) {
            reportRoom();
        }
        synchronized (this) {
            draining = false;
        }
        drain();
    }

    private boolean callNext() {
        PendingCall next;
        synchronized (this) {
            next = paused ? null : pending.poll();
        }
        if (next == null) {
            return false;
        }
        try {
            next.call.run();
        } catch (RuntimeException | Error thrown) {
            FailureLog.warn(LOG, "a listener threw an exception", thrown);
        }
        synchronized (this) {
            pendingWeight = Math.max(0, pendingWeight - next.weight);
        }
        return true;
    }

    private void reportRoom() {
        synchronized (this) {
            if (!limitExceeded || pendingWeight > limit / 2) {
                return;
            }
            limitExceeded = false;
        }
        onRoom.run();
    }
}
