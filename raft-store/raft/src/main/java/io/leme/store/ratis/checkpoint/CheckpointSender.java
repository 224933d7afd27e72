package io.leme.store.ratis.checkpoint;

import io.leme.common.file.DurableFiles;
import io.leme.store.base.StoreBudget;
import io.leme.store.base.Ticker;
import io.leme.store.consensus.LogPosition;
import io.leme.store.consensus.PeerCounters;
import io.leme.store.consensus.ReplicatedState;
import io.leme.store.error.GrpcCode;
import io.leme.store.ratis.peer.PeerService;
import io.leme.store.ratis.transport.OutboundMessage;
import io.leme.store.ratis.transport.PeerStream;
import io.leme.store.ratis.transport.StreamException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import org.apache.ratis.util.function.CheckedConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends checkpoints of the state to members that ask for one, and holds the log for them.
///
/// A member has one *copy* at a time: a checkpoint, which stays until the member has installed it,
/// and a [LogHold], which stays until it has caught up. A *transfer* is one attempt to send the
/// checkpoint, on a thread of its own. At most [#MAX_TRANSFERS] run; further requests are refused
/// and come again.
///
/// Threads: any. Nothing uses the disk under the lock.
public final class CheckpointSender implements PeerService.CheckpointSource {
    private static final Logger LOG = LoggerFactory.getLogger(CheckpointSender.class);

    private static final int MAX_TRANSFERS = 2;
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(10);

    private final Ticker ticker;
    private final ReplicatedState state;
    private final Path root;
    private final Executor deletions;
    private final AtomicLong appliedBytes = new AtomicLong();
    private final Map<Long, Copy> copies = new HashMap<>();
    private long lastNumber;
    private int transfers;

    /// @param root for the checkpoints: on the file system of the state, emptied here
    /// @param deletions runs what may block
    public CheckpointSender(ReplicatedState state, Path root, Executor deletions, Ticker ticker)
            throws IOException {
        this.ticker = ticker;
        this.state = state;
        this.root = root;
        this.deletions = deletions;
        DurableFiles.remove(root);
    }

    /// Called for each entry that was applied.
    public void applied(int bytes) {
        appliedBytes.addAndGet(bytes);
    }

    /// The first entry that the log has to keep; [Long#MAX_VALUE] if none is held.
    public synchronized long firstHeld() {
        return copies.values().stream()
                .mapToLong(copy -> copy.hold.index())
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /// Ends the copies of members that have caught up, or exceed a bound. Called on every tick.
    ///
    /// @param acknowledged the last entry that a member is known to have, or -1
    /// @return whether one has ended
    public synchronized boolean check(LongUnaryOperator acknowledged) {
        return !copies.isEmpty()
                && endIf(copy -> copy.isOver(acknowledged.applyAsLong(copy.member)));
    }

    /// Ends the copies without a transfer, because the disk is full.
    public synchronized void freeSpace() {
        var _ = endIf(copy -> copy.receiver == null);
    }

    private boolean endIf(Predicate<Copy> condition) {
        List<Copy> over = copies.values().stream().filter(condition).toList();
        over.forEach(Copy::end);
        return !over.isEmpty();
    }

    @Override
    public synchronized void stream(long member, byte[] payload, PeerStream receiver) {
        CheckpointRequest request = CheckpointRequest.decode(payload);
        Copy earlier = copies.get(member);
        if (earlier != null && earlier.receiver != null) {
            // The member has noticed first that the connection is dead.
            var ending = new StreamException(GrpcCode.UNAVAILABLE, "an earlier transfer is ending");
            earlier.receiver.fail(ending);
            throw ending;
        }
        if (transfers == MAX_TRANSFERS) {
            throw new StreamException(GrpcCode.RESOURCE_EXHAUSTED, "too many checkpoint transfers");
        }
        if (earlier != null && !earlier.isResumedBy(request)) {
            earlier.end();
        }
        Copy copy = copies.computeIfAbsent(member, Copy::new);
        copy.receiver = receiver;
        transfers++;
        Thread.ofPlatform()
                .daemon()
                .name("checkpoint-send")
                .start(() -> transfer(copy, request, receiver));
    }

    private void transfer(Copy copy, CheckpointRequest request, PeerStream receiver) {
        PeerCounters.Transfers counts =
                receiver.counters().orElseGet(PeerCounters::new).sentSnapshots();
        counts.began();
        long beganNanos = ticker.nanos();
        boolean sent = false;
        boolean resumable = false;
        try {
            copy.send(request, receiver);
            receiver.complete();
            sent = true;
        } catch (IOException | RuntimeException e) {
            LOG.warn("sending a checkpoint failed: {}", e.toString());
            receiver.fail(new StreamException(GrpcCode.UNAVAILABLE, e));
            resumable = e instanceof StreamException;
        } finally {
            transferEnded(copy, sent || resumable);
            counts.ended(sent, ticker.nanos() - beganNanos);
        }
    }

    private synchronized void transferEnded(Copy copy, boolean usable) {
        transfers--;
        copy.receiver = null;
        if (!usable || !copies.containsValue(copy)) {
            copy.end();
        }
    }

    /// Waits until the receiver takes more, so that little is buffered here.
    private static void write(PeerStream receiver, CheckpointFrame frame) throws IOException {
        try {
            if (!receiver.awaitRoom()) {
                throw new StreamException(GrpcCode.CANCELLED, "the receiver is gone");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
        receiver.send(OutboundMessage.of(CheckpointFrame.encode(frame)));
    }

    private static void deleteQuietly(Path directory) {
        try {
            DurableFiles.remove(directory);
        } catch (IOException | UncheckedIOException e) {
            LOG.warn("{} could not be deleted: {}", directory, e.toString());
        }
    }

    private final class Copy {
        private final long member;
        private final Path directory;
        private final LogHold hold;

        /// Set during a transfer, whose thread alone uses the checkpoint then.
        private @Nullable PeerStream receiver;

        private @Nullable OutgoingCheckpoint checkpoint;

        /// Under steady writes a member never has the very last entry, so it has caught up when it
        /// has this one.
        private long appliedAtLastCheck = Long.MAX_VALUE;

        /// The hold begins before the checkpoint is made, so that no purge comes between.
        Copy(long member) {
            this.member = member;
            directory = root.resolve(Long.toString(++lastNumber));
            hold =
                    new LogHold(
                            state.applied().index(),
                            appliedBytes.get(),
                            StoreBudget.ofHeap().heldEntries(),
                            ticker);
        }

        boolean isResumedBy(CheckpointRequest request) {
            return checkpoint != null
                    && checkpoint.index() >= request.atLeast()
                    && !request.files().isEmpty();
        }

        void send(CheckpointRequest request, PeerStream stream) throws IOException {
            if (checkpoint == null) {
                Files.createDirectories(root);
                checkpoint =
                        new OutgoingCheckpoint(
                                directory, state.checkpoint(directory, keepAlive(stream)));
            }
            if (checkpoint.index() < request.atLeast()) {
                throw new IOException("applied only to " + checkpoint.index());
            }
            long bytes = checkpoint.bytes();
            hold.setCheckpointBytes(bytes);
            LOG.info(
                    "sending a checkpoint at {} of {} bytes to member {}",
                    checkpoint.index(),
                    bytes,
                    Long.toHexString(member));
            write(stream, new CheckpointFrame.Size(bytes));
            checkpoint.send(
                    request,
                    frame -> {
                        write(stream, frame);
                        hold.progressed();
                    });
        }

        /// Keeps both sides from taking the verification of a large state for a stall.
        private Runnable keepAlive(PeerStream stream) {
            var sentNanos = new AtomicLong(ticker.nanos());
            return () -> {
                hold.progressed();
                if (ticker.nanos() - sentNanos.get() >= KEEP_ALIVE.toNanos()) {
                    sentNanos.set(ticker.nanos());
                    stream.send(
                            OutboundMessage.of(
                                    CheckpointFrame.encode(CheckpointFrame.keepAlive())));
                }
            };
        }

        boolean isOver(long acknowledged) {
            if (receiver == null) {
                if (acknowledged >= appliedAtLastCheck) {
                    LOG.info("member {} has caught up", Long.toHexString(member));
                    return true;
                }
                hold.acknowledged(acknowledged);
                if (checkpoint != null && acknowledged >= checkpoint.index()) {
                    deleteCheckpoint();
                }
            }
            appliedAtLastCheck = state.applied().index();
            Optional<String> exceeded = hold.check(appliedAtLastCheck, appliedBytes.get());
            exceeded.ifPresent(why ->
                    LOG.warn(
                            "the log is no longer held for member {}: {}",
                            Long.toHexString(member),
                            why));
            return exceeded.isPresent();
        }

        /// A transfer is ended too, because the member could not go on from its checkpoint. The
        /// next checkpoint shares files with this one, which the member keeps.
        void end() {
            copies.remove(member, this);
            if (receiver == null) {
                deleteCheckpoint();
            } else {
                receiver.fail(
                        new StreamException(GrpcCode.UNAVAILABLE, "the log is no longer held"));
            }
        }

        private void deleteCheckpoint() {
            checkpoint = null;
            try {
                deletions.execute(() -> deleteQuietly(directory));
            } catch (RejectedExecutionException closing) {
                LOG.debug("closing: the next start deletes {}", directory);
            }
        }
    }

    /// The files of one checkpoint, which may be sent in several attempts.
    ///
    /// Threads: one at a time.
    static final class OutgoingCheckpoint {
        private final LogPosition position;
        private final Map<String, CheckpointFile> files;

        OutgoingCheckpoint(Path directory, LogPosition position) throws IOException {
            this.position = position;
            this.files = CheckpointFile.allIn(directory);
        }

        long index() {
            return position.index();
        }

        long bytes() throws IOException {
            long bytes = 0;
            for (CheckpointFile file : files.values()) {
                bytes += Files.size(file.path());
            }
            return bytes;
        }

        /// Sends what the receiver lacks. Its files are compared by content, so they may be from an
        /// earlier checkpoint, or from another member.
        void send(CheckpointRequest request, CheckedConsumer<CheckpointFrame, IOException> frames)
                throws IOException {
            Set<String> kept = new HashSet<>();
            for (var named : files.entrySet()) {
                CheckpointFile file = named.getValue();
                CheckpointRequest.Part theirs = request.files().get(named.getKey());
                file.seek(theirs == null ? 0 : theirs.bytes());
                if (file.part().equals(theirs)) {
                    frames.accept(new CheckpointFrame.Kept(named.getKey()));
                    kept.add(named.getKey());
                }
            }
            frames.accept(new CheckpointFrame.Position(position));
            for (var named : files.entrySet()) {
                CheckpointFile file = named.getValue();
                if (!kept.contains(named.getKey())) {
                    file.seek(0);
                }
                long bytes = Files.size(file.path());
                frames.accept(new CheckpointFrame.FileStart(named.getKey(), bytes));
                file.readUpTo(bytes, piece -> frames.accept(new CheckpointFrame.Piece(piece)));
                frames.accept(new CheckpointFrame.FileEnd(file.part().crc32c()));
            }
            frames.accept(new CheckpointFrame.End(files.size()));
        }
    }
}
