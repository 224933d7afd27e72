package io.leme.store.watch;

import io.leme.store.base.StoreBudget;
import io.leme.store.mvcc.revision.RevisionEvents;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The event loop of the watch hub: one thread, and the queue of applied revisions and tasks for
/// it, in the order of their arrival.
///
/// Queued revisions are bounded by their bytes, except that a single large entry always fits. When
/// the limit is reached, further revisions are dropped, and the hub is told once to resynchronize
/// from the store's history. Tasks are bounded by the client streams, each of which has only a few
/// pending requests.
///
/// While the loop is idle, the caller of [#deliverHere] takes its place for one round, because
/// waking a thread costs more than a small round. "The hub's thread" is whichever has the turn.
public final class HubEventLoop implements AutoCloseable {
    /// Work on more watchers is divided into several tasks, so that events pass between them.
    static final int WATCHERS_PER_TASK = 512;

    private static final long MOST_QUEUED_BYTES = StoreBudget.ofHeap().watchHubBytes();
    private static final int MOST_REVISIONS_PER_ROUND = 4096;

    /// Messages are flushed after this many tasks at the latest.
    private static final int MOST_TASKS_PER_FLUSH = 64;

    private static final int SMALL_ROUND_REVISIONS = 16;
    private static final int SMALL_ROUND_BYTES = 256 << 10;

    private final LinkedBlockingQueue<Entry> queue = new LinkedBlockingQueue<>();

    /// The entries in the queue, and one that the thread has taken before it has the turn.
    private final AtomicInteger pending = new AtomicInteger();

    private final ReentrantLock turn = new ReentrantLock();
    private final AtomicLong queuedBytes = new AtomicLong();
    private final AtomicBoolean overflowed = new AtomicBoolean();
    private final Consumer<List<RevisionEvents>> deliver;
    private final Runnable resync;
    private final Runnable flush;
    private final Consumer<Throwable> failure;
    private final Thread thread;
    private volatile boolean closed;

    /// The size of the revisions that were taken from the queue and are not delivered yet.
    private long roundBytes;

    private sealed interface Entry {
        record Changed(List<RevisionEvents> revisions, long bytes) implements Entry {}

        record Task(Runnable work) implements Entry {}
    }

    /// `flush` runs when the queue is empty, and regularly while it never is.
    HubEventLoop(
            Consumer<List<RevisionEvents>> deliver,
            Runnable resync,
            Runnable flush,
            Consumer<Throwable> failure) {
        this.deliver = deliver;
        this.resync = resync;
        this.flush = flush;
        this.failure = failure;
        this.thread = Thread.ofPlatform().name("watch-hub").daemon().unstarted(this::work);
    }

    void start() {
        thread.start();
    }

    void run(Runnable task) {
        add(new Entry.Task(task));
    }

    private void add(Entry entry) {
        pending.incrementAndGet();
        queue.add(entry);
    }

    /// Delivers on this thread, if the revisions are few and nothing has to come before them.
    ///
    /// @return whether it has
    boolean deliverHere(List<RevisionEvents> revisions) {
        if (revisions.size() > SMALL_ROUND_REVISIONS
                || bytes(revisions) > SMALL_ROUND_BYTES
                || !turn.tryLock()) {
            return false;
        }
        try {
            if (closed || pending.get() > 0) {
                return false;
            }
            deliver.accept(revisions);
            flush.run();
            return true;
        } finally {
            turn.unlock();
        }
    }

    void changed(List<RevisionEvents> revisions) {
        long bytes = bytes(revisions);
        long waiting = queuedBytes.addAndGet(bytes);
        if (waiting <= MOST_QUEUED_BYTES || waiting == bytes) {
            add(new Entry.Changed(revisions, bytes));
            return;
        }

        queuedBytes.addAndGet(-bytes);
        if (overflowed.compareAndSet(false, true)) {
            run(() -> {
                overflowed.set(false);
                resync.run();
            });
        }
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }

    // After any error watchers may lack events, so the member must stop.
    @SuppressWarnings("IllegalCatch")
    private void work() {
        try {
            while (!closed) {
                Entry first = queue.take();
                turn.lock();
                try {
                    perform(first);
                } finally {
                    turn.unlock();
                }
            }
        } catch (InterruptedException end) {
            Thread.currentThread().interrupt();
        } catch (Throwable cause) {
            if (!closed) {
                failure.accept(cause);
            }
        }
    }

    private void perform(Entry first) {
        @Nullable Entry entry = first;
        List<RevisionEvents> round = new ArrayList<>();
        int tasks = 0;
        while (entry != null) {
            pending.decrementAndGet();
            switch (entry) {
                case Entry.Changed changed -> {
                    queuedBytes.addAndGet(-changed.bytes);
                    round.addAll(changed.revisions);
                    roundBytes += changed.bytes;
                    if (round.size() >= MOST_REVISIONS_PER_ROUND
                            || roundBytes >= MOST_QUEUED_BYTES / 4) {
                        deliverRound(round);
                    }
                }
                case Entry.Task task -> {
                    deliverRound(round);
                    task.work.run();
                    tasks++;
                    if (tasks % MOST_TASKS_PER_FLUSH == 0) {
                        flush.run();
                    }
                }
            }
            entry = queue.poll();
        }
        deliverRound(round);
        flush.run();
    }

    private void deliverRound(List<RevisionEvents> round) {
        if (!round.isEmpty()) {
            deliver.accept(round);
            round.clear();
            roundBytes = 0;
            flush.run();
        }
    }

    private static long bytes(List<RevisionEvents> revisions) {
        long bytes = 0;
        for (RevisionEvents revision : revisions) {
            bytes += EncodedEvent.heapBytes(revision);
        }
        return bytes;
    }
}
