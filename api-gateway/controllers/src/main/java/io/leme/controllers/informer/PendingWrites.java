package io.leme.controllers.informer;

import java.util.LinkedHashMap;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/// The writes of this process that one informer has not seen yet.
///
/// Threads: any.
final class PendingWrites {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition progressed = lock.newCondition();

    /// Uids of deleted objects that are not reported yet, with the numbers of their deletions.
    private final SequencedMap<String, Long> deleted = new LinkedHashMap<>();

    private long deletions;
    private long writtenVersion;
    private long seenVersion;

    /// What `writtenVersion` was when the last list began.
    private long writtenBeforeList;

    /// The lists that were asked for, and how many of these requests are answered.
    private long listsRequested = 1;

    private long listsDone;
    private boolean closed;

    void written(long resourceVersion) {
        change(() -> writtenVersion = Math.max(writtenVersion, resourceVersion));
    }

    /// For a deletion whose resource version the response does not tell.
    ///
    /// @param isUnreported whether the informer has yet to report the deletion
    void deleted(String uid, BooleanSupplier isUnreported) {
        change(() -> {
            if (isUnreported.getAsBoolean()) {
                deleted.putIfAbsent(uid, ++deletions);
            }
        });
    }

    /// For a write with an unknown outcome: only a new list tells whether it happened.
    void requestList() {
        change(() -> listsRequested++);
    }

    /// The number of the latest request for a list; empty if it is answered.
    OptionalLong openListRequest() {
        lock.lock();
        try {
            writtenBeforeList = writtenVersion;
            return listsDone < listsRequested
                    ? OptionalLong.of(listsRequested)
                    : OptionalLong.empty();
        } finally {
            lock.unlock();
        }
    }

    /// A list that is older than an earlier write shows that the store has gone back, and lost it.
    void listed(long request, long resourceVersion) {
        change(() -> {
            listsDone = request;
            seenVersion = resourceVersion;
            if (resourceVersion < writtenBeforeList) {
                writtenVersion = resourceVersion;
            }
        });
    }

    void seen(long resourceVersion) {
        change(() -> seenVersion = Math.max(seenVersion, resourceVersion));
    }

    void seenDeletion(String uid) {
        change(() -> deleted.remove(uid));
    }

    void close() {
        change(() -> closed = true);
    }

    /// Waits until the informer has seen the writes that were made before this call.
    void await() throws InterruptedException {
        lock.lock();
        try {
            long version = writtenVersion;
            long deletion = deletions;
            long list = listsRequested;
            while (!closed && !hasSeen(version, deletion, list)) {
                progressed.await();
            }
        } finally {
            lock.unlock();
        }
    }

    private boolean hasSeen(long version, long deletion, long list) {
        return seenVersion >= Math.min(version, writtenVersion)
                && listsDone >= list
                && (deleted.isEmpty() || deleted.firstEntry().getValue() > deletion);
    }

    private void change(Runnable change) {
        lock.lock();
        try {
            change.run();
            progressed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
