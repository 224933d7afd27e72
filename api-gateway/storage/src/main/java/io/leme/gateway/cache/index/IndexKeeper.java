package io.leme.gateway.cache.index;

import io.leme.gateway.cache.rocksdb.IndexFailure;
import io.leme.gateway.cache.rocksdb.IndexFolder;
import io.leme.gateway.storage.IndexSource;
import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.watch.ObjectChange;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.workqueue.ExponentialBackoff;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps an index of one type up to date: creates it, scans the store, applies the changes, and
/// starts over when the database fails.
///
/// Threads: one applies changes, and any may read. A thread of its own builds the index.
public final class IndexKeeper implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(IndexKeeper.class);

    /// By default no continue token is older: twice the interval of compactions.
    private static final Duration MARK_LIFETIME = Duration.ofMinutes(10);

    /// The log tells of the scan of a type that has as many objects.
    private static final long LOGGED_OBJECTS = 10_000;

    /// A start that takes longer may be waiting for an index.
    private static final Duration START_WAIT = Duration.ofSeconds(5);

    private final SavedIndexes saved;
    private final CountDownLatch started;
    private final ExponentialBackoff backoff;

    /// Used by the thread that sweeps.
    private final Deque<Sample> samples = new ArrayDeque<>();

    private volatile @Nullable TypeIndex index;
    private volatile @Nullable Thread builder;
    private long revision;
    private String lineage = "";
    private boolean closed;
    private long resumedAt;

    private record Sample(long nanos, long revision) {}

    /// @param backoff after a failure of the store
    /// @param started for which a scan waits a few seconds
    public IndexKeeper(
            IndexFolder folder,
            StoredType type,
            IndexSource source,
            ExponentialBackoff backoff,
            CountDownLatch started) {
        this.started = started;
        this.saved = new SavedIndexes(folder, type, source, new Object());
        this.backoff = backoff;
    }

    /// Continues the index that an earlier gateway has left.
    ///
    /// @param current reads the revision of the store
    /// @param minBytes a complete index of fewer bytes of objects is deleted instead
    /// @return the revision after which it needs the changes; empty if there is none
    /// @throws ApiException if the store can't be read
    public OptionalLong resume(LongSupplier current, long minBytes) {
        try {
            TypeIndex found = saved.find(() -> resumedAt = current.getAsLong()).orElse(null);
            if (found == null) {
                return OptionalLong.empty();
            }
            if (found.isComplete()
                    && found.usage().values().stream().mapToLong(Long::longValue).sum()
                            < minBytes) {
                saved.delete();
                return OptionalLong.empty();
            }
            synchronized (this) {
                index = found;
                revision = found.progress.revision;
                build();
                return OptionalLong.of(revision);
            }
        } catch (IndexFailure failure) {
            return OptionalLong.empty();
        }
    }

    /// The revision of the store at [#resume].
    public long resumedAt() {
        return resumedAt;
    }

    /// Builds a new index, which gets the changes after a revision.
    public synchronized void restartAt(long reached) {
        revision = reached;
        lineage = "";
        rebuild(index);
    }

    /// Starts over, unless that index was replaced already.
    synchronized void rebuild(@Nullable TypeIndex lost) {
        if (Objects.equals(index, lost)) {
            retire();
            build();
        }
    }

    private void retire() {
        TypeIndex old = index;
        index = null;
        if (old != null) {
            old.retire();
        }
    }

    private void build() {
        Thread earlier = builder;
        if (!closed) {
            Thread next =
                    Thread.ofPlatform()
                            .daemon()
                            .name("index-" + saved.type().resource())
                            .unstarted(() -> buildAfter(earlier));
            builder = next;
            next.start();
        }
    }

    /// Waits for the earlier builder, which would otherwise replace the saved index once more.
    private void buildAfter(@Nullable Thread earlier) {
        try {
            if (earlier != null) {
                earlier.join();
            }
            var _ = started.await(START_WAIT.toNanos(), TimeUnit.NANOSECONDS);
            for (int attempt = 1; isWanted() && !tryToBuild(); attempt++) {
                Thread.sleep(backoff.after(attempt));
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isWanted() {
        return Thread.currentThread().equals(builder);
    }

    private boolean tryToBuild() {
        TypeIndex building = index;
        try {
            building = building == null ? install(saved.create()) : building;
            if (!building.isComplete()) {
                IndexScan.run(building, saved.source(), this::isWanted);
                if (building.isComplete() && building.progress.objects >= LOGGED_OBJECTS) {
                    building.database.flush();
                    LOG.info(
                            "The index of {} is complete, with {} objects.",
                            saved.type().resource(),
                            building.progress.objects);
                }
            }
            return true;
        } catch (RuntimeException failure) {
            if (failure instanceof IndexFailure && building != null) {
                rebuild(building);
            } else if (isWanted()) {
                LOG.atWarn()
                        .setCause(failure instanceof ApiException ? null : failure)
                        .log(
                                "The index of {} can't be built, will retry: {}",
                                saved.type().resource(),
                                failure.getMessage());
            }
            return false;
        }
    }

    private synchronized TypeIndex install(TypeIndex created) {
        if (isWanted()) {
            created.apply(revision, List.of(), lineage);
            index = created;
        }
        return created;
    }

    /// Applies all changes of a revision.
    ///
    /// @param changes empty if the type has not changed up to the revision
    /// @param seen the lineage of the store; empty if it is not known
    public synchronized void apply(long reached, List<ObjectChange> changes, String seen) {
        revision = Math.max(revision, reached);
        lineage = seen;
        var _ =
                ask(open -> {
                    open.apply(
                            revision,
                            changes.stream().map(each -> entryOf(each, open)).toList(),
                            seen);
                    return true;
                });
    }

    private static TypeIndex.Entry entryOf(ObjectChange change, TypeIndex index) {
        ApiObject after = change.after();
        return after == null
                ? new TypeIndex.Entry(change.name(), IndexRow.NONE)
                : index.entryOf(after);
    }

    /// Uses the index in any state. Empty if there is none, or if it has failed.
    <T> Optional<T> ask(Function<TypeIndex, @Nullable T> question) {
        TypeIndex open = index;
        try {
            return open == null ? Optional.empty() : Optional.ofNullable(question.apply(open));
        } catch (IndexFailure failure) {
            rebuild(open);
            return Optional.empty();
        }
    }

    /// Uses the index if it answers for a revision that the cache has reached, and still does
    /// afterwards.
    <T> Optional<T> askAt(long at, Function<TypeIndex, @Nullable T> question) {
        return ask(open -> {
            T answer = open.isComplete() && open.oldest() <= at ? question.apply(open) : null;
            return open.oldest() <= at ? answer : null;
        });
    }

    /// To be called when the keys of encryption have changed.
    public void reseal() {
        TypeIndex open = index;
        if (!ask(saved::reseal).orElse(true)) {
            rebuild(open);
        }
    }

    /// Purges old marks, and replaces an index that has failed or lacks a field. To be called every
    /// few seconds.
    public void sweep(long nanos) {
        TypeIndex open = index;
        if (open == null) {
            return;
        }
        if (open.database.failure().isPresent() || !open.terms.coversAllFields()) {
            rebuild(open);
            return;
        }
        if (samples.isEmpty() || samples.getLast().revision != open.progress.revision) {
            samples.add(new Sample(nanos, open.progress.revision));
        }
        while (!samples.isEmpty() && nanos - samples.element().nanos > MARK_LIFETIME.toNanos()) {
            // The revisions of a sample may belong to another history.
            long horizon = Math.min(samples.element().revision, open.progress.revision);
            if (!ask(each -> each.purge(horizon)).orElse(false)) {
                samples.remove();
            }
        }
    }

    /// Deletes the index of a type that is gone.
    public void delete() {
        close();
        try {
            saved.delete();
        } catch (IndexFailure goneToo) {
            LOG.debug("Can't delete the index of {}", saved.type().resource(), goneToo);
        }
    }

    /// Stops all work. The saved index stays.
    @Override
    public synchronized void close() {
        closed = true;
        builder = null;
        retire();
    }
}
