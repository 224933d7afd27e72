package io.leme.store.server;

import io.leme.store.base.Ticker;
import io.leme.store.consensus.groupcommit.CompletionExecutors;
import io.leme.store.fairness.FairExecutor;
import io.leme.store.fairness.Requester;
import io.leme.store.service.ReadLane;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// The threads that serve clients.
///
/// `timers` runs short tasks. `answers` completes futures of callers that did not arrive on an
/// event loop, with one task for each applied entry of this member. Each [ReadLane] has a
/// [FairExecutor]. `reads` serves the questions about leases and traffic, which must not wait for
/// data. `renewalChecks` reads the keys of leases that are renewed, to check permissions.
/// `passwords` hashes passwords; it has few threads, because unauthenticated clients can request
/// that, and a short queue, because each hash takes a tenth of a second. `history` reads past
/// events for all unsynced watchers, one task at a time. `disks` measures free space and writes the
/// reserve files, which may block. `scrapes` renders the metrics, which are needed most when reads
/// hang.
public final class StoreExecutors implements AutoCloseable {
    private static final int MOST_WAITING_READS = 20_000;
    private static final int MOST_PAUSED_READS = 4;
    private static final int MOST_WAITING_PASSWORDS = 100;
    private static final int MOST_WAITING_SCRAPES = 1_000;

    public final ScheduledThreadPoolExecutor timers;
    public final CompletionExecutors answers;
    public final ExecutorService reads;
    final ExecutorService renewalChecks;
    final ExecutorService passwords;
    final ExecutorService scrapes;
    public final ExecutorService history;
    public final ScheduledThreadPoolExecutor disks;
    private final ExecutorService others;
    private final Map<ReadLane, FairExecutor> lanes = new EnumMap<>(ReadLane.class);

    /// The threads that read the state for clients.
    final BlockedThreads readers = new BlockedThreads();

    public StoreExecutors() {
        this.timers = new ScheduledThreadPoolExecutor(1, daemon("timers"));
        this.timers.setRemoveOnCancelPolicy(true);
        this.disks = new ScheduledThreadPoolExecutor(1, daemon("disks"));
        this.others = Executors.newFixedThreadPool(1, daemon("answers"));
        this.answers = new CompletionExecutors(others);
        this.history = Executors.newFixedThreadPool(1, readers.watching(daemon("watch-history")));
        int processors = Runtime.getRuntime().availableProcessors();
        this.reads =
                bounded(
                        readers.watching(daemon("reads")),
                        Math.max(2, processors),
                        MOST_WAITING_READS);
        int running = Math.max(2, processors);
        for (ReadLane lane : ReadLane.values()) {
            FairExecutor.Limits limits =
                    switch (lane) {
                        case LOOKUPS, RANGES, SCANS ->
                                new FairExecutor.Limits(
                                        running, MOST_PAUSED_READS, MOST_WAITING_READS);
                        // A paused transaction may hold a tenth of the heap.
                        case TRANSACTIONS ->
                                new FairExecutor.Limits(running, 1, MOST_WAITING_READS);
                        // A paused sort holds as much as a running one.
                        case SORTS -> new FairExecutor.Limits(running - 1, 1, MOST_WAITING_READS);
                        case LARGE_RESULTS -> new FairExecutor.Limits(1, 0, MOST_WAITING_READS);
                    };
            lanes.put(
                    lane,
                    new FairExecutor(
                            lane.name().toLowerCase(Locale.ROOT),
                            limits,
                            Ticker.SYSTEM,
                            readers::watch));
        }
        this.renewalChecks =
                bounded(readers.watching(daemon("renewal-checks")), 2, MOST_WAITING_READS);
        this.scrapes = bounded(daemon("scrapes"), 2, MOST_WAITING_SCRAPES);
        this.passwords =
                bounded(daemon("passwords"), Math.max(1, processors / 2), MOST_WAITING_PASSWORDS);
    }

    Executor reader(ReadLane lane, Requester requester) {
        FairExecutor threads = Objects.requireNonNull(lanes.get(lane));
        return task -> threads.execute(requester, task);
    }

    @Override
    public void close() {
        lanes.values().forEach(FairExecutor::close);
        timers.shutdownNow();
        reads.shutdownNow();
        renewalChecks.shutdownNow();
        passwords.shutdownNow();
        scrapes.shutdownNow();
        history.shutdownNow();
        others.shutdown();
        // Waits, because no file may be written when the data directory is unlocked.
        disks.shutdownNow();
        disks.close();
    }

    private static ExecutorService bounded(ThreadFactory factory, int threads, int mostWaiting) {
        return new ThreadPoolExecutor(
                threads,
                threads,
                1,
                TimeUnit.MINUTES,
                new ArrayBlockingQueue<>(mostWaiting),
                factory);
    }

    private static ThreadFactory daemon(String name) {
        return Thread.ofPlatform().name(name + "-", 0).daemon().factory();
    }
}
