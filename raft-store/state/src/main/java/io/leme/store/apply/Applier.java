package io.leme.store.apply;

import io.leme.store.auth.AuthState;
import io.leme.store.base.Bytes;
import io.leme.store.base.DamagedDataException;
import io.leme.store.base.KeyInterval;
import io.leme.store.base.StoreBudget;
import io.leme.store.command.Envelope;
import io.leme.store.command.FollowState;
import io.leme.store.command.MemberAlarm;
import io.leme.store.consensus.Lineage;
import io.leme.store.consensus.LogPosition;
import io.leme.store.consensus.ReplicatedState;
import io.leme.store.mvcc.HistoryHold;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.ReadViewSource;
import io.leme.store.mvcc.SnapshotPublisher;
import io.leme.store.mvcc.cache.LatestVersionCache;
import io.leme.store.mvcc.cache.ReadAhead;
import io.leme.store.mvcc.compaction.CompactionStats;
import io.leme.store.mvcc.compaction.CompactionSweeper;
import io.leme.store.mvcc.hash.StateHash;
import io.leme.store.mvcc.range.KeyCounter;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.mvcc.txn.LargeDeletion;
import io.leme.store.storage.Backend;
import io.leme.store.storage.BackendFactory;
import io.leme.store.storage.Batch;
import io.leme.store.storage.CorruptionException;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.SplitBatch;
import io.leme.store.storage.StateFormat;
import io.leme.store.storage.Table;
import io.leme.store.storage.VerificationProgress;
import io.leme.store.storage.files.StateDirectory;
import io.leme.store.storage.memtable.MemTableBackend;
import io.leme.store.storage.space.UnflushedRows;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// The state machine: applies log entries to the tables and publishes the results.
///
/// Each entry takes effect at once: its commands run in order against a [IndexedBatch], data and
/// applied index are written together, then the new state is published, and finally the
/// [ApplyObserver] is called.
///
/// Threads: [#apply], [#advance] and [#replace] are called by one thread. Views, positions, hashes,
/// [#flush] and [#checkpoint] may be used by any. An exception from this class means that the
/// member is broken: an entry cannot be read, storage has failed, or an invariant is violated.
public final class Applier
        implements ReplicatedState, ReadViewSource, UnflushedRows, AutoCloseable {
    /// Size of a memtable before it is drained to the engine. There may be two, which would fill a
    /// small heap.
    private static final long MEMTABLE_BYTES = StoreBudget.ofHeap().memTableBytes();

    private final StateDirectory directory;
    private final BackendFactory backends;
    private final CommandAdmission admission = new CommandAdmission();
    private final ApplyObserver observer;
    private final Predicate<Bytes> withPrevious;
    private final StateDamage damage;
    private final LatestVersionCache latest = LatestVersionCache.sizedForHeap();
    private final ReadAhead readAhead = new ReadAhead(latest);
    private final SnapshotPublisher publisher = new SnapshotPublisher();
    private final FlushBackpressure backpressure = new FlushBackpressure();

    /// Guards the written data together with `position`, so that both belong to the same entry.
    private final Object writeLock = new Object();

    private final PartWriter parts = new PartWriter(latest, backpressure, this::withhold);
    private volatile MemTableBackend backend;
    private volatile CompactionSweeper sweeper;
    private volatile StatePosition position;
    private KeyCounter counter;
    private volatile ClusterRows cluster;
    private final CompactionStats compactionStats = new CompactionStats();

    /// As of the published snapshot, except that an incomplete state shows here first.
    private volatile FollowRow published = FollowRow.NONE;

    /// Whether the tables are ahead of the published snapshot. Guarded by `writeLock`.
    private boolean withheld;

    private volatile boolean replacing;
    private volatile long replacedBytes;
    private volatile long firstTerm = -1;

    /// Opens the state in `root`, or creates a fresh one.
    ///
    /// @param observer called for everything that is applied from now on
    /// @throws io.leme.store.storage.UnknownFormatException when the state was written by a release
    ///   with another format
    public Applier(Path root, BackendFactory backends, ApplyObserver observer) {
        this(root, backends, observer, _ -> {});
    }

    /// Opens the state in the same way. Whatever fails because a file of this state is damaged,
    /// this constructor too, has a [DamagedDataException] among its causes.
    ///
    /// @param onDamage called once, for the first damage that is found in the open state, and never
    ///   for a copy. It runs on the thread that found it, so it must not wait for [#close].
    public Applier(
            Path root,
            BackendFactory backends,
            ApplyObserver observer,
            Consumer<DamagedDataException> onDamage) {
        this.damage = new StateDamage(onDamage);
        this.directory = new StateDirectory(root);
        this.backends = backends;
        this.observer = observer;
        this.withPrevious = observer::needsPreviousValue;
        startOn(StateRecovery.open(directory, backends));
        load();
    }

    private void startOn(Backend engine) {
        engine.onCorruption(damage::report);
        backend = new MemTableBackend(engine, MEMTABLE_BYTES, this::refresh);
    }

    private void load() {
        KeySpaceReset.runIfDue(backend);
        latest.clear();
        sweeper = new CompactionSweeper(backend, compactionStats, backend::renewSnapshots);
        // Set first, so that a reader of the new position also sees its origin.
        cluster = ClusterRows.of(backend);
        counter = KeyCounter.of(backend);
        LargeDeletion.unfinished(backend).ifPresent(it -> parts.finish(backend, counter, it));
        parts.endEntry();
        position = StatePosition.read(backend);
        admission.load(backend);
        synchronized (writeLock) {
            withheld = false;
            publish();
        }
    }

    private void publish() {
        FollowRow row = admission.follow();
        if (!row.isComplete()) {
            published = row;
        }
        publisher.publish(backend.snapshot(), position, counter);
        published = row;
    }

    /// Publishes the current state from a new snapshot, which releases the memtables that were
    /// drained since.
    private void refresh() {
        synchronized (writeLock) {
            if (!withheld) {
                publisher.refresh(backend.snapshot());
            }
        }
    }

    @Override
    public void apply(LogPosition entry, ByteBuffer bytes) {
        if (entry.index() <= position.appliedIndex()) {
            return;
        }
        observer.applying();
        FollowState before = admission.follow().state();
        sweeper.requireHealthy();

        int entryBytes = bytes.remaining();
        List<Envelope> envelopes = EntryExecutor.decode(entry, bytes.duplicate());
        readAhead.load(envelopes, withPrevious, backend::snapshot);
        SplitBatch split = parts.newBatch(backend);
        var rows = new IndexedBatch(StateFormat.known(backend, format()), split);
        var executor = new EntryExecutor(entry, admission, rows, latest, counter, timed(envelopes));
        executor.readPreviousValuesOf(withPrevious);
        try {
            for (Envelope envelope : envelopes) {
                executor.run(envelope, observer.executing(envelope));
            }
            StatePosition after = executor.finish();
            Batch batch = split.lastPart();
            boolean extended = LineageRow.extend(batch, lineage(), entry, bytes, revision());
            write(after, batch, executor);
            if (extended || executor.changesCluster()) {
                cluster = ClusterRows.of(backend);
            }
        } finally {
            parts.endEntry();
        }

        if (admission.follow().clearing()) {
            withdraw();
            load();
        }
        if (!executor.changes().isEmpty()) {
            observer.changed(executor.changes());
        }
        executor.notifyObserver(observer);
        admission.follow().announce(before, observer);
        for (int i = 0; i < envelopes.size(); i++) {
            observer.applied(envelopes.get(i), executor.results().get(i));
        }
        backpressure.applied(entryBytes, backend);
    }

    private void withhold() {
        synchronized (writeLock) {
            withheld = true;
        }
    }

    private void write(StatePosition after, Batch batch, EntryExecutor executor) {
        LargeDeletion deletion = executor.largeDeletion();
        if (deletion == null) {
            write(after, batch);
            return;
        }
        parts.begin(backend, after, batch);
        parts.finish(backend, counter, deletion);
        write(StatePosition.read(backend), backend.newBatch());
        executor.largeDeletionEnded(deletion, position.revision());
    }

    /// The present position with the time of the next entry.
    private StatePosition timed(List<Envelope> envelopes) {
        StatePosition before = position;
        return format() < StateFormat.STAMPS
                ? before
                : before.withTime(Envelope.timeOfEntry(envelopes, before.timeMillis()));
    }

    @Override
    public void advance(LogPosition entry) {
        if (entry.index() > position.appliedIndex()) {
            Batch batch = backend.newBatch();
            var _ = LineageRow.extend(batch, lineage(), entry, ByteBuffer.allocate(0), revision());
            write(position.at(entry.index(), entry.term()), batch);
            cluster = ClusterRows.of(backend);
        }
    }

    /// Writes data and position in one batch, and publishes them together.
    private void write(StatePosition after, Batch batch) {
        after.writeTo(batch);
        boolean compacted = after.compactRevision() != position.compactRevision();
        if (compacted) {
            observer.compacting(after.compactRevision());
        }
        if (after.appliedIndex() == StateRestore.FIRST_INDEX + 1) {
            firstTerm = after.appliedTerm();
        }
        synchronized (writeLock) {
            backend.write(batch);
            position = after;
            // Readers keep the last revision while a large one arrives in parts.
            withheld = admission.follow().nextSub() > 0;
            if (!withheld) {
                publish();
            }
        }
        if (compacted) {
            sweeper.wake();
        }
    }

    @Override
    public ReadView open() {
        return publisher.open();
    }

    /// As [SnapshotPublisher#hold].
    public HistoryHold hold() {
        return publisher.hold();
    }

    @Override
    public LogPosition applied() {
        return LineageRow.end(position);
    }

    @Override
    public Lineage lineage() {
        // Read first: the origin of an empty state must not meet the position of its replacement.
        LogPosition applied = applied();
        return cluster.lineage().at(applied);
    }

    @Override
    public LogPosition durable() {
        return LineageRow.end(StatePosition.of(backend.durable(Table.META, StatePosition.KEY)));
    }

    @Override
    public LogPosition flush() {
        backend.flush();
        return durable();
    }

    @Override
    public LogPosition checkpoint(Path target) {
        return checkpoint(target, () -> {});
    }

    @Override
    public LogPosition checkpoint(Path target, Runnable progress) {
        checkpointUnverified(target);
        return LineageRow.end(StateDamage.verifyCopy(target, backend, backends, progress));
    }

    /// Writes a checkpoint without reading its tables, for a caller that only returns to it.
    public void checkpointUnverified(Path target) {
        parts.checkpoint(backend, target);
    }

    /// Checks each file of the state once against its checksums. The check blocks no other call,
    /// and ends early if the state is closed or replaced.
    ///
    /// @throws io.leme.store.storage.StorageException for damage, which is reported first, and for
    ///   an I/O error
    public void verify(VerificationProgress<InterruptedException> progress)
            throws InterruptedException {
        backend.verify(progress);
    }

    @Override
    public void receive(Path replacement) {
        StateRecovery.requireNewer(replacement, () -> position.appliedIndex(), backends);
        directory.receive(replacement);
    }

    @Override
    public void replace() {
        replacedBytes = backend.sizeBytes();
        replacing = true;
        try {
            swap();
        } catch (CorruptionException found) {
            // The log was deleted for the received state, so that is this member's own by now.
            throw StateDamage.of(found);
        } finally {
            replacing = false;
        }
    }

    private void swap() {
        if (StateRecovery.appliedIn(directory.received(), backends) < position.appliedIndex()) {
            // The state has advanced beyond the copy, and never goes back. It is flushed first,
            // because the log that led here may be gone.
            backend.flush();
            directory.drop();
            return;
        }
        FollowState before = admission.follow().state();
        withdraw();
        backend.close();
        directory.swap();
        startOn(backends.open(directory.current()));
        load();
        admission.follow().announce(before, observer);
        observer.replaced();
    }

    private void withdraw() {
        sweeper.close();
        synchronized (writeLock) {
            publisher.withdraw();
        }
    }

    /// Index, revisions and time after the last applied entry.
    public StatePosition position() {
        return position;
    }

    /// The latest revision.
    public long revision() {
        return position.revision();
    }

    /// Whether no key may change before a [io.leme.store.command.MetaChange.BumpRevision].
    public boolean awaitsBump() {
        return admission.awaitsBump(revision());
    }

    /// The [StateFormat] in use.
    public long format() {
        return cluster.format();
    }

    /// The id in the [TimelineRow].
    public long timeline() {
        return cluster.timeline();
    }

    /// The members of the cluster that were added or have published themselves.
    public MemberRegistry members() {
        return cluster.members();
    }

    /// The raised alarms, by kind and member.
    public List<MemberAlarm> alarms() {
        return admission.alarms();
    }

    /// May include the entry that is being applied.
    public FollowRow follow() {
        return admission.follow();
    }

    public SourceRow source() {
        return admission.source();
    }

    /// False while views show a part of a snapshot or of a revision that a standby copies.
    public boolean isComplete() {
        return published.isComplete();
    }

    /// Users, roles and permissions.
    public AuthState auth() {
        return admission.auth();
    }

    /// Whether this process has applied the entry that follows a restore, and it is of `term`.
    public boolean isFirstTermAfterRestore(long term) {
        return firstTerm == term;
    }

    public StateHash stateHash() {
        try (ReadView view = open()) {
            return view.stateHash();
        }
    }

    /// Whether the state is being replaced by that of another member.
    public boolean isReplacing() {
        return replacing;
    }

    /// Statistics of what compactions have removed from disk.
    public CompactionStats compactionStats() {
        return compactionStats;
    }

    public boolean isNarrow(KeyInterval keys) {
        return publisher.isNarrow(keys);
    }

    /// Approximate number of open views.
    public long openViews() {
        return publisher.openViews();
    }

    /// Completes when everything is removed that the compactions applied so far have hidden. Fails
    /// with STOPPED if this state is closed or replaced before.
    public CompletableFuture<Void> compactionCompleted() {
        return sweeper.completed();
    }

    /// Approximate size of the state on disk. While the state is replaced, that of the old one.
    public long diskBytes() {
        return replacing ? replacedBytes : backend.sizeBytes();
    }

    /// Approximate part of [#diskBytes] that is in use.
    public long liveBytes() {
        return replacing ? replacedBytes : backend.liveBytes();
    }

    @Override
    public long unflushedBytes() {
        return replacing ? 0 : backend.unflushedBytes();
    }

    @Override
    public void limitUnflushed(long bytes) {
        backpressure.limitTo(bytes);
    }

    /// Frees the disk space of deleted and compacted data, while all requests are served.
    public void defragment() {
        compactionCompleted().join();
        // A full disk has no room to flush the removed rows.
        backend.renewSnapshots();
        backend.flush();
        refresh();
        backend.compact();
    }

    @Override
    public void close() {
        readAhead.close();
        sweeper.close();
        synchronized (writeLock) {
            publisher.close();
        }
        backend.close();
    }
}
