package io.leme.gateway.storage.watch;

import io.leme.gateway.storage.ChangeFeed;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.ApiStatus;
import io.leme.machinery.meta.status.StatusReason;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the changes and initial states that watches need from the stores, if they are not cached.
///
/// A watch asks only when its reader wants the next event, so one that is not read costs nothing.
/// Changes go into the [ChangeHistory], where watches near each other share them. A watch that
/// finds them released already asks again.
///
/// Threads: any thread asks, and a watch for one read at a time. One thread reads changes for the
/// watches in turn, and two read initial states. They exist only while there is work.
public final class CatchUp implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CatchUp.class);

    /// One read of changes takes the limit divided by this.
    private static final int READS_IN_LIMIT = 8;

    private static final Duration WAIT_FOR_FIRST = Duration.ofSeconds(5);
    private static final Duration WAIT_FOR_MORE = Duration.ofMillis(5);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);
    private static final Duration KEEP_FOR = Duration.ofSeconds(10);

    private final LongSupplier nanoTime;
    private final long readBytes;
    private final ReadBack held;
    private final IdleFeeds feeds;
    private final ScheduledThreadPoolExecutor changeReader = readers("watch-catch-up", 1);
    private final ScheduledThreadPoolExecutor stateReaders = readers("watch-state", 2);

    @FunctionalInterface
    private interface Read {
        void run() throws InterruptedException;
    }

    /// @param limitBytes for what has been read
    public CatchUp(long limitBytes, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.readBytes = limitBytes / READS_IN_LIMIT;
        this.held = new ReadBack(limitBytes, nanoTime);
        this.feeds = new IdleFeeds(nanoTime);
    }

    private static ScheduledThreadPoolExecutor readers(String name, int threads) {
        var readers =
                new ScheduledThreadPoolExecutor(
                        threads,
                        Thread.ofPlatform().daemon().name(name).factory(),
                        new ThreadPoolExecutor.DiscardPolicy());
        readers.setKeepAliveTime(KEEP_FOR.toNanos(), TimeUnit.NANOSECONDS);
        readers.allowCoreThreadTimeOut(true);
        return readers;
    }

    public long bytes() {
        return held.bytes();
    }

    /// Releases what was read some time ago. To be called periodically.
    public void sweep() {
        long oldest = nanoTime.getAsLong() - KEEP_FOR.toNanos();
        feeds.closeBefore(oldest);
        held.releaseBefore(oldest);
    }

    /// Adds some of the changes between two revisions to the history, and resumes the watch.
    void readChanges(WatchedType source, long after, long upTo, CursorWatch watch) {
        submit(changeReader, watch, () -> fill(source, after, upTo));
    }

    /// Gives the watch a page of its initial state, and resumes it.
    void readState(WatchedType source, Supplier<InitialState.Page> read, CursorWatch watch) {
        submit(
                stateReaders,
                watch,
                () -> {
                    InitialState.Page page = read.get();
                    List<ApiObject> objects =
                            page.objects().stream().map(source.compact()).toList();
                    held.add(
                            objects.stream().mapToLong(ApiObject::heldBytes).sum(),
                            watch.accept(new InitialState.Page(objects, page.last())));
                });
    }

    private static void submit(ScheduledThreadPoolExecutor readers, CursorWatch watch, Read read) {
        readers.execute(() -> {
            try {
                if (!watch.isEnded()) {
                    read.run();
                    watch.resume();
                }
            } catch (ApiException failure) {
                if (isTemporary(failure)) {
                    var _ =
                            readers.schedule(
                                    watch::resume, RETRY_AFTER.toNanos(), TimeUnit.NANOSECONDS);
                } else {
                    watch.fail(statusOf(failure));
                }
            } catch (InterruptedException closing) {
                watch.close();
            } catch (RuntimeException | Error broken) {
                LOG.error("A watch can't catch up.", broken);
                watch.fail(ApiErrors.internal("the watch can't catch up").status());
            }
        });
    }

    private static boolean isTemporary(ApiException failure) {
        return failure.is(StatusReason.TOO_MANY_REQUESTS)
                || failure.is(StatusReason.SERVER_TIMEOUT)
                || failure.is(StatusReason.TIMEOUT);
    }

    /// The error of an expired list mentions a continue token, which the client has not sent.
    private static ApiStatus statusOf(ApiException failure) {
        return failure.is(StatusReason.EXPIRED)
                ? ApiErrors.expired("The resourceVersion for the provided watch is too old.")
                        .status()
                : failure.status();
    }

    private void fill(WatchedType source, long after, long upTo) throws InterruptedException {
        ChangeHistory history = source.history();
        if (history.after(after) != null || history.isExpired(after)) {
            return;
        }
        ChangeFeed feed = null;
        long position = after;
        long bytes = 0;
        try {
            feed = feeds.take(history, after).orElseGet(() -> source.store().changesAfter(after));
            ChangeFeed.Revision next = feed.next(position, WAIT_FOR_FIRST);
            while (next != null) {
                List<ObjectChange> changes = changesOf(next, source.compact());
                history.addFromStore(position, next.number(), changes);
                position = next.number();
                bytes += changes.stream().mapToLong(ObjectChange::unsharedBytes).sum();
                boolean enough =
                        position >= upTo || bytes >= readBytes || history.after(position) != null;
                next = enough ? null : feed.next(position, WAIT_FOR_MORE);
            }
            feeds.put(history, position, feed);
            feed = null;
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.EXPIRED);
            history.expire(position);
        } finally {
            if (feed != null) {
                feed.close();
            }
            long reached = position;
            held.add(bytes, () -> history.dropFromStore(after, reached));
        }
    }

    private static List<ObjectChange> changesOf(
            ChangeFeed.Revision revision, UnaryOperator<ApiObject> compact) {
        List<ObjectChange> changes = new ArrayList<>(revision.changes().size());
        for (ChangeFeed.Change each : revision.changes()) {
            ApiObject before = each.before() == null ? null : compact.apply(each.before());
            ApiObject after = each.after() == null ? null : compact.apply(each.after());
            changes.add(new ObjectChange(each.name(), before, after, revision.number()));
        }
        return changes;
    }

    /// Stops reading. The watches have to be closed first.
    @Override
    public void close() {
        var _ = changeReader.shutdownNow();
        var _ = stateReaders.shutdownNow();
        feeds.close();
    }

    /// The few feeds that stay open between two reads, because a new one costs the store what it
    /// reads ahead.
    ///
    /// Threads: any.
    private static final class IdleFeeds {
        private static final int MAX_FEEDS = 4;

        /// So many revisions are cheaper to skip than to open a feed.
        private static final int MAX_SKIPPED_REVISIONS = 256;

        private final Queue<Idle> idle = new ArrayDeque<>();
        private final LongSupplier nanoTime;
        private boolean closed;

        /// @param position the last revision that was read from it
        private record Idle(ChangeHistory history, long position, ChangeFeed feed, long nanos) {}

        IdleFeeds(LongSupplier nanoTime) {
            this.nanoTime = nanoTime;
        }

        /// Takes the nearest feed of a type that has not passed a revision.
        synchronized Optional<ChangeFeed> take(ChangeHistory history, long after) {
            Optional<Idle> nearest =
                    idle.stream()
                            .filter(each -> each.history.equals(history) && each.position <= after)
                            .filter(each -> after - each.position <= MAX_SKIPPED_REVISIONS)
                            .max(Comparator.comparingLong(Idle::position));
            nearest.ifPresent(idle::remove);
            return nearest.map(Idle::feed);
        }

        synchronized void put(ChangeHistory history, long position, ChangeFeed feed) {
            idle.add(new Idle(history, position, feed, nanoTime.getAsLong()));
            if (idle.size() > MAX_FEEDS || closed) {
                idle.remove().feed.close();
            }
        }

        synchronized void closeBefore(long nanos) {
            while (!idle.isEmpty() && idle.element().nanos - nanos <= 0) {
                idle.remove().feed.close();
            }
        }

        synchronized void close() {
            closed = true;
            closeBefore(nanoTime.getAsLong());
        }
    }

    /// Bounds the memory of data that was read back from the stores. The oldest entry is released
    /// first, even if a watch still needs it; the latest is kept whatever its size.
    ///
    /// Threads: any that holds no lock of a watch.
    private static final class ReadBack {
        private final LongSupplier nanoTime;
        private final long limitBytes;
        private final Queue<Held> held = new ArrayDeque<>();
        private long bytes;

        private record Held(long bytes, Runnable release, long nanos) {}

        ReadBack(long limitBytes, LongSupplier nanoTime) {
            this.nanoTime = nanoTime;
            this.limitBytes = limitBytes;
        }

        synchronized long bytes() {
            return bytes;
        }

        synchronized void add(long addedBytes, Runnable release) {
            while (!held.isEmpty() && bytes + addedBytes > limitBytes) {
                releaseOldest();
            }
            held.add(new Held(addedBytes, release, nanoTime.getAsLong()));
            bytes += addedBytes;
        }

        synchronized void releaseBefore(long nanos) {
            while (!held.isEmpty() && held.element().nanos - nanos <= 0) {
                releaseOldest();
            }
        }

        private void releaseOldest() {
            Held oldest = held.remove();
            bytes -= oldest.bytes;
            oldest.release.run();
        }
    }
}
