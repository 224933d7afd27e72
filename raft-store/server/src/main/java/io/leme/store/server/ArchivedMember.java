package io.leme.store.server;

import io.leme.common.file.DurableFiles;
import io.leme.store.apply.Applier;
import io.leme.store.apply.FollowRow;
import io.leme.store.apply.TimelineRow;
import io.leme.store.archive.format.Timeline;
import io.leme.store.archive.writer.ArchiveSource;
import io.leme.store.command.FollowChange;
import io.leme.store.command.FollowState;
import io.leme.store.command.MetaChange.BeginTimeline;
import io.leme.store.command.codec.EnvelopeCodec;
import io.leme.store.consensus.CommittedEntry;
import io.leme.store.consensus.CommittedLog;
import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.LogPosition;
import io.leme.store.consensus.Proposer;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.ratis.RatisNode;
import io.leme.store.storage.Backend;
import io.leme.store.storage.StateFormat;
import io.leme.store.storage.files.TarReader;
import io.leme.store.storage.rocksdb.RocksBackend;
import io.leme.store.storage.space.DiskMargins;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The [ArchiveSource] of a running member.
final class ArchivedMember implements ArchiveSource {
    private static final Logger LOG = LoggerFactory.getLogger(ArchivedMember.class);

    /// Longer than the timeouts of proposals and reads, which normally end a wait.
    private static final long WAIT_SECONDS = 60;

    private final long clusterId;
    private final boolean follows;
    private final RatisNode node;
    private final CommittedLog log;
    private final Applier state;
    private final Proposer proposer;
    private final Path copies;
    private final AtomicLong made = new AtomicLong();

    /// @param follows whether the member has `--follow`
    /// @param copies a directory on the file system of the state; what an earlier run has left in
    ///   it is deleted
    ArchivedMember(
            long clusterId,
            boolean follows,
            RatisNode node,
            Applier state,
            Proposer proposer,
            Path copies) {
        this.clusterId = clusterId;
        this.follows = follows;
        this.node = node;
        this.log = node.committedLog();
        this.state = state;
        this.proposer = proposer;
        this.copies = copies;
        DurableFiles.deleteTree(copies);
    }

    @Override
    public long clusterId() {
        return clusterId;
    }

    @Override
    public OptionalLong leaderTerm() {
        LeaderView leadership = node.leadership();
        long term = leadership.term();
        return leadership.isLeader() && leadership.term() == term
                ? OptionalLong.of(term)
                : OptionalLong.empty();
    }

    @Override
    public boolean confirmLeadership(long term) {
        try {
            // A read index may come from another leader, but then this member has left the term.
            await(node.readIndex().await());
            await(node.readIndex().confirmLeadership());
            return leaderTerm().equals(OptionalLong.of(term));
        } catch (IOException unconfirmed) {
            LOG.debug("archive: the leadership was not confirmed", unconfirmed);
            return false;
        }
    }

    @Override
    public long appliedIndex() {
        return state.applied().index();
    }

    @Override
    public boolean hasStamps() {
        return state.format() >= StateFormat.STAMPS;
    }

    @Override
    public Optional<Timeline> timeline() {
        // The phase changes before the applied index does, and the timeline after it.
        long id = phase() == FollowState.Phase.IMPORTING ? TimelineRow.NONE : state.timeline();
        return id == TimelineRow.NONE ? Optional.empty() : Optional.of(new Timeline(id));
    }

    @Override
    public boolean isComplete() {
        boolean awaitsSnapshot =
                follows && phase() == FollowState.Phase.NONE && state.revision() == 1;
        // A timeline that began before the bump would share a revision with the one it comes from.
        return !awaitsSnapshot
                && !state.awaitsBump()
                && state.follow().isComplete()
                && state.isComplete();
    }

    private FollowState.Phase phase() {
        return state.follow().state().phase();
    }

    @Override
    public boolean discardsKeys(CommittedEntry entry) {
        return entry.envelopes().hasRemaining()
                && EnvelopeCodec.decode(entry.envelopes().duplicate()).stream()
                        .flatMap(envelope -> envelope.commands().stream())
                        .anyMatch(command ->
                                command instanceof FollowChange.Transition change
                                        && change.to().phase() == FollowState.Phase.IMPORTING);
    }

    @Override
    public void beginTimeline(Optional<Timeline> previous, Timeline next) throws IOException {
        await(
                proposer.propose(
                        new BeginTimeline(
                                previous.map(Timeline::id).orElse(TimelineRow.NONE), next.id())));
    }

    @Override
    public CommittedLog log() {
        return log;
    }

    @Override
    public OptionalLong millisOf(CommittedEntry entry) {
        return EnvelopeCodec.firstMillis(entry.envelopes());
    }

    @Override
    public StateCopy copyState() throws IOException {
        DurableFiles.createDirectories(copies);
        // A checkpoint flushes the state.
        if (roomBytes() < 0) {
            throw new IOException("the disk of the data directory has no room for a checkpoint");
        }
        Path directory = copies.resolve(Long.toString(made.incrementAndGet()));
        try {
            LogPosition position = state.checkpoint(directory);
            try (Backend copy = RocksBackend.open(directory)) {
                if (!FollowRow.read(copy).isComplete()) {
                    throw new IOException(
                            "a snapshot or a large revision of the source is arriving");
                }
                StatePosition reached = StatePosition.read(copy);
                return new StateCopy(position, reached.revision(), reached.timeMillis(), directory);
            }
        } catch (IOException | RuntimeException failure) {
            DurableFiles.deleteTree(directory);
            throw failure;
        }
    }

    @Override
    public void verifyFiles(TarReader base) throws IOException {
        Path directory = copies.resolve(Long.toString(made.incrementAndGet()));
        try {
            Files.createDirectories(directory);
            base.inspect(directory, roomBytes(), RocksBackend::verifyFile);
        } finally {
            DurableFiles.deleteTree(directory);
        }
    }

    /// The free space beyond what the next flush needs, because a flush that fails ends the member.
    private long roomBytes() throws IOException {
        return Files.getFileStore(copies).getUsableSpace()
                - state.unflushedBytes()
                - 2 * DiskMargins.START_BYTES;
    }

    private static void await(CompletableFuture<?> future) throws IOException {
        try {
            future.get(WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException failure) {
            throw new IOException("the cluster did not answer: " + failure.getMessage(), failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("the member stops", interrupted);
        }
    }
}
