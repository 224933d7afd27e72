package io.leme.store.ratis;

import io.leme.store.consensus.LogPosition;
import io.leme.store.consensus.LogSpace;
import io.leme.store.consensus.ReplicatedState;
import io.leme.store.ratis.append.ProposedEntry;
import io.leme.store.ratis.checkpoint.CheckpointFetch;
import io.leme.store.ratis.checkpoint.CheckpointInstallation;
import io.leme.store.ratis.checkpoint.CheckpointSender;
import io.leme.store.ratis.config.RatisSettings.Retention;
import io.leme.store.ratis.log.LogRetention;
import io.leme.store.ratis.log.SingleEntries;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.TransactionContexts;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.EntryCache;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteOutput;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The state machine that Ratis drives, backed by a [ReplicatedState].
///
/// The live state is its own snapshot: what is durable in it is not replayed after a restart, and a
/// member whose state is too old fetches a checkpoint ([CheckpointInstallation]).
///
/// Threads: entries come on Ratis' apply thread, events also on its network threads.
final class StateMachineBridge extends BaseStateMachine implements LogSpace {
    private static final Logger LOG = LoggerFactory.getLogger(StateMachineBridge.class);

    private static final CompletableFuture<Message> DONE =
            CompletableFuture.completedFuture(Message.EMPTY);

    /// Maximum of the log that is kept for members that were away, or for the archive: under load
    /// almost a minute of it.
    private static final long MAX_KEPT_BYTES = 1L << 30;

    private final ReplicatedState state;
    private final Supervisor supervisor;
    private final DirectorySync directory;
    private final Events events;
    private final Executor slow;
    private final StateFlusher flusher;
    private final LogRetention retention;
    private final CheckpointSender copies;

    /// Whether the next purge keeps no entries for other members.
    private final AtomicBoolean purgesAll = new AtomicBoolean();

    /// The last entry that Ratis was told it may delete. It accepts no lower one after that.
    private long purgeable;

    private final int unarchivedEntries;

    /// The last entry that the archive is known to have.
    private volatile long archived = -1;

    /// The position of the last checkpoint that has replaced the state in this process.
    private volatile long replacedIndex = -1;

    private volatile Runnable beforeLogFlush = () -> {};
    private volatile @Nullable EntryCache cache;
    private volatile Optional<RaftConfiguration> appliedConfiguration = Optional.empty();

    private volatile @Nullable SnapshotInfo durable;
    private volatile RaftServer.@Nullable Division division;
    private volatile @Nullable CheckpointInstallation installation;

    /// @param slow runs what may block, one after the other, away from the apply thread
    StateMachineBridge(
            ReplicatedState state,
            Supervisor supervisor,
            DirectorySync directory,
            Events events,
            Executor slow,
            Retention retention,
            CheckpointSender copies) {
        this.copies = copies;
        this.state = state;
        this.supervisor = supervisor;
        this.directory = directory;
        this.events = events;
        this.slow = slow;
        this.flusher =
                new StateFlusher(
                        state, supervisor, slow, retention.flushEveryEntries(), events::purgeable);
        this.retention = new LogRetention(retention.keepEntries(), MAX_KEPT_BYTES);
        this.unarchivedEntries = retention.unarchivedEntries();
        setLastAppliedTermIndex(termIndex(state.applied()));
    }

    /// Called once, before the server starts.
    void connect(RaftServer.Division ofThisMember, CheckpointFetch checkpoints) {
        division = ofThisMember;
        cache = new EntryCache(ofThisMember, SingleEntries::read);
        installation =
                new CheckpointInstallation(
                        state,
                        ofThisMember,
                        checkpoints,
                        slow,
                        flusher::flush,
                        directory::receivingCheckpoint);
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage) {
        directory.opened(storage);
        getLifeCycle().startAndTransition(() -> opened(state.applied()));
    }

    private void opened(LogPosition position) {
        setLastAppliedTermIndex(termIndex(position));
        // A state that was just opened is on disk.
        durable = snapshot(position);
        purgeable = position.index();
        events.applied(position);
    }

    @Override
    public @Nullable SnapshotInfo getLatestSnapshot() {
        return durable;
    }

    /// Called just before the entry is appended: from here on only its end tells the outcome.
    @Override
    public TransactionContext preAppendTransaction(TransactionContext context) {
        if (context.getClientRequest().getMessage() instanceof ProposedEntry entry) {
            entry.appending();
            events.appending(entry.getContent().size());
        }
        return context;
    }

    @Override
    public TransactionContext startTransaction(RaftClientRequest request) {
        return TransactionContexts.of(request, this);
    }

    /// Called before a follower appends the entry.
    @Override
    public TransactionContext startTransaction(LogEntryProto entry, RaftPeerRole role) {
        events.appending(entry.getStateMachineLogEntry().getLogData().size());
        return TransactionContexts.of(role, this, entry);
    }

    @Override
    public CompletableFuture<Void> truncate(long index) {
        directory.truncationQueued(index);
        return super.truncate(index);
    }

    /// Has the thread that writes the log run `step` before each flush.
    void beforeLogFlush(Runnable step) {
        beforeLogFlush = step;
    }

    @Override
    public CompletableFuture<Void> flush(long index) {
        beforeLogFlush.run();
        return super.flush(index);
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext context) {
        LogEntryProto entry = context.getLogEntry();
        LogPosition position = new LogPosition(entry.getTerm(), entry.getIndex());
        supervisor.run(
                "applying log entry " + entry.getIndex(),
                () ->
                        state.apply(
                                position,
                                EntryBytes.of(entry.getStateMachineLogEntry().getLogData())));
        applied(position, entry.getSerializedSize());
        RaftServer.Division server = division;
        if (server != null && server.getInfo().isLeader()) {
            PendingReply.awaitRegistration(server);
        }
        return DONE;
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        LogPosition position = new LogPosition(term, index);
        supervisor.run("advancing to log entry " + index, () -> state.advance(position));
        applied(position, 0);
    }

    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto members) {
        directory.configurationWritten(Objects.requireNonNull(division).getRaftStorage());
        var entry = LogEntryProto.newBuilder().setIndex(index).setConfigurationEntry(members);
        appliedConfiguration = Optional.of(LogProtoUtils.toRaftConfiguration(entry.build()));
    }

    /// The last one since the start.
    Optional<RaftConfiguration> appliedConfiguration() {
        return appliedConfiguration;
    }

    private void applied(LogPosition position, int bytes) {
        updateLastAppliedTermIndex(position.term(), position.index());
        events.applied(position);
        retention.add(position.index(), bytes);
        copies.applied(bytes);
        flusher.applied(bytes);
        Objects.requireNonNull(cache).applied(position.index(), bytes);
    }

    /// Called after a flush, on the apply thread.
    ///
    /// @return the last entry that may be deleted from the log, which is not the last durable one
    @Override
    public long takeSnapshot() {
        LogPosition position = state.durable();
        durable = snapshot(position);
        if (purgesAll.getAndSet(false)) {
            purgeable = Math.max(purgeable, position.index());
            return purgeable;
        }
        long applied = getLastAppliedTermIndex().getIndex();
        long beyondBounds = Math.max(applied - unarchivedEntries, retention.beyondMaxBytes());
        long notForArchive = Math.max(archived, beyondBounds);
        if (notForArchive < purgeable) {
            // After a start, Ratis accepts no index below that of the state. So the entries before
            // it stay together, until the oldest that the archive may lack is beyond the bounds.
            long first = Objects.requireNonNull(division).getRaftLog().getStartIndex();
            return Math.max(first, archived + 1) > beyondBounds
                    ? RaftLog.INVALID_LOG_INDEX
                    : purgeable;
        }
        long notForMembers =
                Math.min(retention.purgeable(position.index(), applied), copies.firstHeld() - 1);
        purgeable = Math.clamp(notForMembers, purgeable, notForArchive);
        return purgeable;
    }

    /// As [io.leme.store.consensus.CommittedLog#keepAfter].
    void keepAfter(long index) {
        archived = index;
    }

    /// Empty for a member without data, which takes the origin of its leader. Only the log of a
    /// cluster that has begun empty has the entry 0.
    OptionalLong origin() {
        boolean hasData =
                state.applied().index() >= 0
                        || Objects.requireNonNull(division).getRaftLog().getTermIndex(0) != null;
        return hasData ? OptionalLong.of(state.lineage().origin()) : OptionalLong.empty();
    }

    long replacedIndex() {
        return replacedIndex;
    }

    @Override
    public void flushState() {
        flusher.flushSoon();
    }

    @Override
    public void purgeDurable() {
        copies.freeSpace();
        purgesAll.set(true);
        events.purgeable();
    }

    @Override
    public long unflushedEntryBytes() {
        return flusher.unflushedBytes();
    }

    /// Called when a checkpoint is ready; the apply thread calls [#reinitialize] next.
    @Override
    public void pause() {
        flusher.replacing();
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    @Override
    public void reinitialize() {
        getLifeCycle()
                .startAndTransition(() ->
                        supervisor.run(
                                "replacing the state",
                                () -> {
                                    state.replace();
                                    replacedIndex = state.applied().index();
                                    opened(state.applied());
                                }));
        LOG.info("continuing from a checkpoint at {}", state.applied().index());
    }

    @Override
    public CompletableFuture<TermIndex> notifyInstallSnapshotFromLeader(
            RoleInfoProto role, TermIndex firstInLog) {
        CheckpointInstallation known = installation;
        if (known == null) {
            return CompletableFuture.failedFuture(new IllegalStateException("not started"));
        }
        RaftPeerId leader =
                RaftPeerId.valueOf(role.getFollowerInfo().getLeaderInfo().getId().getId());
        return known.install(leader, firstInLog, () -> getLifeCycleState().isRunning())
                .thenApply(StateMachineBridge::termIndex);
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
        events.leadershipChanged();
    }

    @Override
    public void notifyLeaderReady() {
        events.leadershipChanged();
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pending) {
        events.deposed();
    }

    @Override
    public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
        supervisor.fail("writing the log", cause);
    }

    @Override
    public void notifyServerShutdown(RoleInfoProto role, boolean all) {
        supervisor.stopped("the log was shut down");
    }

    @Override
    public void close() {
        supervisor.stopped("the log was closed");
    }

    private static TermIndex termIndex(LogPosition position) {
        return position.index() < 0
                ? TermIndex.INITIAL_VALUE
                : TermIndex.valueOf(position.term(), position.index());
    }

    private static @Nullable SnapshotInfo snapshot(LogPosition position) {
        return position.index() < 0 ? null : new StateSnapshot(termIndex(position));
    }

    /// A snapshot without files, because Ratis copies none.
    private record StateSnapshot(TermIndex position) implements SnapshotInfo {
        @Override
        public TermIndex getTermIndex() {
            return position;
        }

        @Override
        public List<FileInfo> getFiles() {
            return List.of();
        }
    }

    /// Events of the log, on its own threads and partly under its locks: never block.
    interface Events {
        /// An entry with so many bytes of commands is about to be appended.
        void appending(int bytes);

        void applied(LogPosition position);

        /// The leader, the term or the leader's readiness may have changed.
        void leadershipChanged();

        void deposed();

        /// The state was flushed: older entries may be deleted.
        void purgeable();
    }

    /// Gets the array behind the bytes of an entry, which protobuf shows only to an output.
    private static final class EntryBytes extends ByteOutput {
        private @Nullable ByteBuffer last;

        private EntryBytes() {}

        /// The caller must not modify the result.
        static ByteBuffer of(ByteString bytes) {
            var output = new EntryBytes();
            try {
                UnsafeByteOperations.unsafeWriteTo(bytes, output);
            } catch (IOException impossible) {
                throw new UncheckedIOException("this output does not fail", impossible);
            }
            ByteBuffer shared = output.last;
            return shared != null && shared.remaining() == bytes.size()
                    ? shared
                    : bytes.asReadOnlyByteBuffer();
        }

        @Override
        public void writeLazy(byte[] value, int offset, int length) {
            last = ByteBuffer.wrap(value, offset, length);
        }

        @Override
        public void writeLazy(ByteBuffer value) {}

        @Override
        public void write(byte value) {}

        @Override
        public void write(byte[] value, int offset, int length) {}

        @Override
        public void write(ByteBuffer value) {}
    }
}
