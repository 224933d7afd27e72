package io.leme.store.ratis.checkpoint;

import io.leme.store.consensus.LogPosition;
import io.leme.store.ratis.transport.PeerStream;
import io.leme.store.ratis.transport.StreamException;
import io.leme.store.ratis.transport.StreamListener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/// Passes the frames of one stream to an [IncomingCheckpoint].
///
/// Each frame is written on a thread of its own, one after the other. While the disk is slow, the
/// flow control of the stream makes the sender wait.
final class CheckpointReceiver implements StreamListener {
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
