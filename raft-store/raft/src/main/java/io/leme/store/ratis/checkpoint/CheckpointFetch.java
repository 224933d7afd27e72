package io.leme.store.ratis.checkpoint;

import io.leme.store.base.Ticker;
import io.leme.store.consensus.LogPosition;
import io.leme.store.consensus.PeerCounters;
import io.leme.store.error.GrpcCode;
import io.leme.store.error.StoreErrorException;
import io.leme.store.ratis.peer.PeerChannels;
import io.leme.store.ratis.transport.PeerStream;
import io.leme.store.ratis.transport.StreamException;
import io.leme.store.ratis.transport.StreamListener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Fetches a checkpoint from the leader when its log no longer reaches back to this member's state.
///
/// The checkpoint is complete, checked and on disk before the log is deleted and the state
/// replaced. A transfer may take any time. One that has failed is resumed when a leader asks again.
/// After failures that leave nothing to resume, it waits ever longer, and asks the other members in
/// turn.
public final class CheckpointFetch {
    private static final Logger LOG = LoggerFactory.getLogger(CheckpointFetch.class);

    /// For a sender that answers pings, but sends no frame. A silent connection is closed sooner.
    static final Duration MAX_STALL = Duration.ofMinutes(2);

    /// The files of a failed transfer are deleted when no leader has asked again for so long.
    static final Duration MAX_UNUSED = Duration.ofHours(1);

    private static final Duration FAILURE_DELAY = Duration.ofMillis(500);
    private static final long MAX_BACKOFF_SECONDS = 60;

    private final Ticker ticker;
    private final PeerChannels channels;
    private final IncomingCheckpoint files;
    private final AtomicReference<@Nullable CompletableFuture<LogPosition>> running =
            new AtomicReference<>();
    private volatile @Nullable PeerStream stream;
    private volatile long progressNanos;
    private volatile @Nullable Backoff backoff;

    /// The transfers in a row that have brought nothing while `leader` asked. The next one would
    /// probably fail in the same way.
    private record Backoff(long leader, int failures, long sinceNanos, long seconds) {
        boolean delays(long nowNanos) {
            return nowNanos - sinceNanos < TimeUnit.SECONDS.toNanos(seconds);
        }
    }

    /// @param directory for the incoming files: on the file system of the state
    public CheckpointFetch(PeerChannels channels, Path directory, Ticker ticker) {
        this.ticker = ticker;
        this.channels = channels;
        this.files = new IncomingCheckpoint(directory);
        this.progressNanos = ticker.nanos();
    }

    /// Takes over the directory of a complete checkpoint.
    @FunctionalInterface
    interface Receiver {
        CompletableFuture<Void> receive(Path checkpoint);
    }

    /// Refuses a checkpoint when `first` is done.
    static <T> CompletableFuture<T> refuseAfter(CompletableFuture<Void> first) {
        return delayFailure(
                first.thenCompose(_ ->
                        CompletableFuture.failedFuture(
                                new IllegalStateException("no copy is needed now"))));
    }

    /// Failures are delayed by [#FAILURE_DELAY], because the leader asks again at once.
    private static <T> CompletableFuture<T> delayFailure(CompletableFuture<T> step) {
        return step.exceptionallyComposeAsync(
                CompletableFuture::failedFuture,
                CompletableFuture.delayedExecutor(FAILURE_DELAY.toMillis(), TimeUnit.MILLISECONDS));
    }

    /// Completes with the position of the checkpoint when `receiver` has taken it over. One
    /// transfer runs at a time: a second call meanwhile gets the same result.
    ///
    /// @param atLeast index that the checkpoint must have reached
    /// @param others the members that are asked in turn with the leader, once it has failed twice
    CompletableFuture<LogPosition> fetch(
            long leader, List<Long> others, long atLeast, Receiver receiver) {
        Backoff pause = backoffOf(leader);
        int turn = Math.max(0, pause.failures - 1) % (others.size() + 1);
        long source = turn == 0 ? leader : others.get(turn - 1);
        if (pause.delays(ticker.nanos())) {
            return delayFailure(
                    CompletableFuture.failedFuture(
                            new IllegalStateException("the last copy has just failed")));
        }
        CompletableFuture<LogPosition> transfer = new CompletableFuture<>();
        CompletableFuture<LogPosition> result = delayFailure(transfer);
        @Nullable CompletableFuture<LogPosition> other = running.compareAndExchange(null, result);
        if (other != null) {
            return other;
        }
        PeerCounters.Transfers transfers = channels.traffic().of(source).receivedSnapshots();
        transfers.began();
        long beganNanos = ticker.nanos();
        var _ =
                transfer.completeAsync(
                        () -> transfer(leader, source, atLeast, receiver),
                        CheckpointFetch::startThread);
        return result.whenComplete((position, failure) -> {
            running.set(null);
            transfers.ended(failure == null, ticker.nanos() - beganNanos);
            if (failure != null) {
                LOG.warn(
                        "fetching a checkpoint failed, and is repeated in {} s: {}",
                        backoffOf(leader).seconds,
                        failure.toString());
            }
        });
    }

    /// Keeps the files only if the stream has failed. They are deleted after a failed write too,
    /// because they may have filled the disk.
    private synchronized LogPosition transfer(
            long leader, long source, long atLeast, Receiver receiver) {
        boolean resumable = false;
        try {
            LogPosition position = download(source, files.begin(atLeast));
            receiver.receive(files.directory()).join();
            backoff = null;
            return position;
        } catch (StreamException failure) {
            // A leader of a release that can't resume refuses a request that names files.
            resumable = failure.status() != GrpcCode.INVALID_ARGUMENT;
            if (files.isAdvanced()) {
                backoff = null;
            } else {
                backOff(leader, 0);
            }
            throw failure;
        } catch (IOException | CompletionException failure) {
            backOff(leader, 1);
            throw new CompletionException(StoreErrorException.causeOf(failure));
        } finally {
            if (!resumable) {
                discard();
            }
        }
    }

    private Backoff backoffOf(long leader) {
        Backoff last = backoff;
        return last != null && last.leader == leader
                ? last
                : new Backoff(leader, 0, ticker.nanos(), 0);
    }

    /// @param minSeconds the pause after a first failure
    private void backOff(long leader, long minSeconds) {
        Backoff last = backoffOf(leader);
        long doubled = last.failures == 0 ? minSeconds : Math.max(1, 2 * last.seconds);
        backoff =
                new Backoff(
                        leader,
                        last.failures + 1,
                        ticker.nanos(),
                        Math.min(doubled, MAX_BACKOFF_SECONDS));
    }

    private LogPosition download(long source, CheckpointRequest request) throws IOException {
        LOG.info(
                "fetching a checkpoint at {} or later from member {}; {} bytes are here already",
                request.atLeast(),
                Long.toHexString(source),
                request.files().values().stream().mapToLong(CheckpointRequest.Part::bytes).sum());
        progressNanos = ticker.nanos();
        var frames = new CheckpointReceiver(files, () -> progressNanos = ticker.nanos());
        PeerStream opened = channels.checkpoint(source, request.encode(), frames);
        stream = opened;
        try {
            return frames.await(opened);
        } finally {
            stream = null;
        }
    }

    /// Ends a transfer that has stalled, and deletes unused files. Called on every tick.
    public void check() {
        PeerStream open = stream;
        long idleNanos = idleNanos();
        if (open != null && idleNanos > MAX_STALL.toNanos()) {
            open.fail(new StreamException(GrpcCode.DEADLINE_EXCEEDED, "the sender has stalled"));
        } else if (idleNanos > MAX_UNUSED.toNanos() && running.get() == null) {
            progressNanos = ticker.nanos();
            startThread(this::discard);
        }
    }

    /// The time since the last frame.
    long idleNanos() {
        return ticker.nanos() - progressNanos;
    }

    private synchronized void discard() {
        try {
            files.discard();
        } catch (IOException failure) {
            LOG.warn("{} could not be deleted: {}", files.directory(), failure.toString());
        }
    }

    private static void startThread(Runnable task) {
        Thread.ofPlatform().daemon().name("checkpoint-fetch").start(task);
    }

    /// Passes the frames of one stream to an [IncomingCheckpoint].
    ///
    /// Each frame is written on a thread of its own, one after the other. While the disk is slow,
    /// the flow control of the stream makes the sender wait.
    private static final class CheckpointReceiver implements StreamListener {
        private final IncomingCheckpoint files;
        private final Runnable progress;
        private final CompletableFuture<Void> ended = new CompletableFuture<>();
        private final CompletableFuture<PeerStream> stream = new CompletableFuture<>();
        private volatile @Nullable IOException unwritten;

        /// @param progress runs for each frame
        CheckpointReceiver(IncomingCheckpoint files, Runnable progress) {
            this.files = files;
            this.progress = progress;
        }

        /// Waits for the end of the stream that this listens to. Called as soon as it is opened.
        ///
        /// @throws StreamException if the stream has failed
        /// @throws IOException if the files are damaged, or could not be written
        LogPosition await(PeerStream opened) throws IOException {
            stream.complete(opened);
            try {
                ended.join();
            } catch (CompletionException failure) {
                IOException cause = unwritten;
                if (cause != null) {
                    throw cause;
                }
                throw StreamException.of(failure);
            }
            return files.completed()
                    .orElseThrow(() -> new IOException("the checkpoint stream ended early"));
        }

        @Override
        public void onMessage(byte[] frame) {
            progress.run();
            stream.join().offload("raft-checkpoint", () -> write(frame));
        }

        private void write(byte[] frame) {
            try {
                files.accept(CheckpointFrame.decode(frame));
            } catch (IOException failure) {
                unwritten = failure;
                throw new UncheckedIOException(failure);
            }
        }

        @Override
        public void onFailure(StreamException failure) {
            ended.completeExceptionally(failure);
        }

        @Override
        public void onCompleted() {
            ended.complete(null);
        }
    }
}
