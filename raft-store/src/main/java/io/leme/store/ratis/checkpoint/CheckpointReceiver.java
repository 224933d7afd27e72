package io.leme.store.ratis.checkpoint;

import io.leme.store.consensus.LogPosition;
import io.leme.store.error.GrpcCode;
import io.leme.store.ratis.log.Directories;
import io.leme.store.ratis.transport.PeerStream;
import io.leme.store.ratis.transport.StreamException;
import io.leme.store.ratis.transport.StreamListener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Writes the files of one checkpoint stream, checks them and syncs them to disk.
///
/// Each frame is written on a thread of its own, one after the other. While the disk is slow, the
/// flow control of the stream makes the sender wait.
final class CheckpointReceiver implements StreamListener {
    private final Path directory;
    private final CompletableFuture<LogPosition> result;
    private final CompletableFuture<PeerStream> stream = new CompletableFuture<>();
    private @Nullable LogPosition position;
    private @Nullable IncomingFile file;
    private int files;
    private boolean complete;

    CheckpointReceiver(Path directory, CompletableFuture<LogPosition> result) {
        this.directory = directory;
        this.result = result;
    }

    /// Called once with the stream that this listens to, as soon as it is opened.
    void listenTo(PeerStream opened) {
        stream.complete(opened);
    }

    @Override
    public void onMessage(byte[] frame) {
        stream.join()
                .offload(
                        "raft-checkpoint",
                        () -> {
                            try {
                                accept(CheckpointFrame.decode(frame));
                            } catch (IOException unwritten) {
                                throw new UncheckedIOException(unwritten);
                            }
                        });
    }

    @Override
    public void onFailure(StreamException failure) {
        closeFile();
        result.completeExceptionally(failure);
    }

    @Override
    public void onCompleted() {
        LogPosition at = position;
        if (!complete || at == null) {
            onFailure(new StreamException(GrpcCode.UNKNOWN, "the checkpoint stream ended early"));
            return;
        }
        // What follows uses the disk too.
        Thread.ofVirtual().name("raft-checkpoint").start(() -> result.complete(at));
    }

    private void accept(CheckpointFrame frame) throws IOException {
        switch (frame) {
            case CheckpointFrame.Position(LogPosition at) -> {
                Directories.delete(directory);
                Files.createDirectories(directory);
                position = at;
            }
            case CheckpointFrame.FileStart(String name, long bytes) ->
                    file = new IncomingFile(resolve(name), bytes);
            case CheckpointFrame.Piece(ByteBuffer bytes) -> openFile().write(bytes);
            case CheckpointFrame.FileEnd(long crc32c) -> {
                openFile().finish(crc32c);
                file = null;
                files++;
            }
            case CheckpointFrame.End(int sent) -> {
                if (sent != files) {
                    throw new IOException(files + " of " + sent + " files arrived");
                }
                Directories.sync(directory);
                Path parent = directory.getParent();
                if (parent != null) {
                    Directories.sync(parent);
                }
                complete = true;
            }
        }
    }

    private Path resolve(String name) throws IOException {
        Path path = directory.resolve(name).normalize();
        if (!path.startsWith(directory) || path.equals(directory)) {
            throw new IOException("a checkpoint file outside of its directory: " + name);
        }
        return path;
    }

    private IncomingFile openFile() throws IOException {
        IncomingFile open = file;
        if (open == null) {
            throw new IOException("data outside of a file");
        }
        return open;
    }

    private void closeFile() {
        IncomingFile open = file;
        file = null;
        if (open != null) {
            try {
                open.channel.close();
            } catch (IOException e) {
                result.completeExceptionally(e);
            }
        }
    }

    private static final class IncomingFile {
        private final Path path;
        private final long expectedBytes;
        private final FileChannel channel;
        private final CRC32C crc = new CRC32C();

        private IncomingFile(Path path, long expectedBytes) throws IOException {
            this.path = path;
            this.expectedBytes = expectedBytes;
            Files.createDirectories(path.getParent());
            channel =
                    FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        }

        private void write(ByteBuffer bytes) throws IOException {
            crc.update(bytes.duplicate());
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
        }

        private void finish(long expectedCrc) throws IOException {
            channel.force(true);
            long bytes = channel.size();
            channel.close();
            if (bytes != expectedBytes || crc.getValue() != expectedCrc) {
                throw new IOException(path.getFileName() + " arrived damaged");
            }
        }
    }
}
