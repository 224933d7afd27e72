package io.leme.gateway.storage.etcd;

import io.leme.client.LemeClient;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.Kv;
import io.leme.client.kv.RangeResult;
import io.leme.client.maintenance.MemberStatus;
import io.leme.gateway.config.HistoryRetention;
import io.leme.machinery.workqueue.PeriodicTask;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Replaces [Compactor] in a store that keeps a history. It moves the [ReadWindow] in the same way,
/// but compacts only revisions outside the retention.
///
/// It writes `compact_rev_key` twice in each interval, whoever has written it last. A
/// kube-apiserver or a gateway without a retention compacts only if nobody has for a whole
/// interval, so it leaves the history alone.
///
/// Threads: its own thread runs the rounds. A failed round is made up for by the next one.
public final class RetainingCompactor {
    private static final Logger LOG = LoggerFactory.getLogger(RetainingCompactor.class);
    private static final int ROUNDS_PER_INTERVAL = 2;

    private final Kv kv;
    private final ReadWindow window;
    private final RetainedHistory history;
    private final Runnable afterRecording;

    /// The revisions of the latest rounds, oldest first.
    private final Queue<Long> recorded = new ArrayDeque<>();

    RetainingCompactor(Kv kv, ReadWindow window, RetainedHistory history, Runnable afterRecording) {
        this.kv = kv;
        this.window = window;
        this.history = history;
        this.afterRecording = afterRecording;
    }

    /// Runs until the result is closed.
    ///
    /// @param afterRecording as in [Compactor#start]
    public static PeriodicTask start(
            LemeClient client,
            ReadWindow window,
            HistoryRetention retention,
            Duration interval,
            Runnable afterRecording,
            InstantSource clock) {
        var history =
                new RetainedHistory(
                        client.history(),
                        () ->
                                new RetainedHistory.Members(
                                        client.maintenance().members(false).size(), sizes(client)),
                        retention,
                        interval,
                        clock,
                        LOG::warn);
        Duration pause = Duration.ofMillis(Math.max(1, interval.toMillis() / ROUNDS_PER_INTERVAL));
        return PeriodicTask.start(
                "compaction",
                pause,
                new RetainingCompactor(client.kv(), window, history, afterRecording)::run);
    }

    /// The sizes of the members that answer.
    private static List<MemberStatus.Size> sizes(LemeClient client) {
        return client.maintenance().endpoints().stream()
                .map(each ->
                        client.maintenance()
                                .statusAsync(each)
                                .thenApply(status -> Stream.of(status.size()))
                                .exceptionally(_ -> Stream.empty()))
                .toList()
                .stream()
                .flatMap(CompletableFuture::join)
                .toList();
    }

    /// One round. A full store refuses the write, and is compacted all the same.
    void run() {
        RangeResult found = kv.get(Compactor.KEY);
        window.accept(found);
        recorded.add(found.revision());
        long intervalAgo = recorded.size() > ROUNDS_PER_INTERVAL ? recorded.remove() : 0;
        // A revision ahead of the store is from before a restore.
        long oldest = Math.max(window.oldest(), intervalAgo <= found.revision() ? intervalAgo : 0);
        window.set(oldest);
        afterRecording.run();
        boolean refusesWrites = false;
        try {
            kv.put(Compactor.KEY, ByteSequence.utf8(Long.toString(oldest)));
        } catch (StoreException failure) {
            refusesWrites = failure.is(ErrorReason.NO_SPACE);
            if (!refusesWrites) {
                throw failure;
            }
        } finally {
            history.compactionUpTo(oldest, refusesWrites)
                    .ifPresent(revision -> Compactor.compact(kv, revision));
        }
    }
}
