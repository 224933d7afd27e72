package io.leme.store.ratis.checkpoint;

import io.leme.store.base.Ticker;
import io.leme.store.consensus.LogPosition;
import io.leme.store.consensus.PeerCounters;
import io.leme.store.ratis.log.Directories;
import io.leme.store.ratis.peer.PeerChannels;
import io.leme.store.ratis.transport.PeerStream;
import io.leme.store.ratis.transport.StreamException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Fetches a checkpoint from the leader when its log no longer reaches back to this member's state.
///
/// The checkpoint is complete, checked and on disk before the log is deleted and the state
/// replaced. A failed transfer begins anew when the leader asks again.
public final class CheckpointFetch {
    private static final Logger LOG = LoggerFactory.getLogger(CheckpointFetch.class);

    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    private static final Duration FAILURE_DELAY = Duration.ofMillis(500);

    private final Ticker ticker;
    private final PeerChannels channels;
    private final Path directory;
    private final AtomicReference<@Nullable CompletableFuture<LogPosition>> running =
            new AtomicReference<>();

    /// @param directory for the incoming files: on the file system of the state, emptied here
    public CheckpointFetch(PeerChannels channels, Path directory, Ticker ticker)
            throws IOException {
        this.ticker = ticker;
        this.channels = channels;
        this.directory = directory;
        Directories.delete(directory);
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
    CompletableFuture<LogPosition> fetch(long leader, long atLeast, Receiver receiver) {
        CompletableFuture<LogPosition> transfer = new CompletableFuture<>();
        CompletableFuture<LogPosition> result =
                delayFailure(
                        transfer.thenCompose(
                                position -> receiver.receive(directory).thenApply(_ -> position)));
        @Nullable CompletableFuture<LogPosition> other = running.compareAndExchange(null, result);
        if (other != null) {
            return other;
        }
        LOG.info("fetching a checkpoint at {} or later from the leader", atLeast);
        PeerCounters.Transfers transfers = channels.traffic().of(leader).receivedSnapshots();
        transfers.began();
        long beganNanos = ticker.nanos();
        var _ =
                result.whenComplete((position, failure) -> {
                    running.set(null);
                    transfers.ended(failure == null, ticker.nanos() - beganNanos);
                    if (failure != null) {
                        LOG.warn("fetching a checkpoint failed: {}", failure.toString());
                    }
                });
        var frames = new CheckpointReceiver(directory, transfer);
        PeerStream stream =
                channels.checkpoint(
                        leader, ByteBuffer.allocate(Long.BYTES).putLong(atLeast).array(), frames);
        frames.listenTo(stream);
        var _ =
                transfer.copy()
                        .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                        .exceptionally(failure -> {
                            stream.fail(StreamException.of(failure));
                            return LogPosition.NONE;
                        });
        return result;
    }
}
