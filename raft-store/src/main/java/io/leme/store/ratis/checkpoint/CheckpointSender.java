package io.leme.store.ratis.checkpoint;

import io.leme.store.base.Ticker;
import io.leme.store.consensus.LogPosition;
import io.leme.store.consensus.PeerCounters;
import io.leme.store.consensus.ReplicatedState;
import io.leme.store.error.GrpcCode;
import io.leme.store.ratis.log.Directories;
import io.leme.store.ratis.peer.PeerService;
import io.leme.store.ratis.transport.OutboundMessage;
import io.leme.store.ratis.transport.PeerStream;
import io.leme.store.ratis.transport.StreamException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends checkpoints of the state to members that ask for one.
///
/// Each transfer has a thread and a checkpoint directory of its own. At most [#MAX_TRANSFERS] run;
/// further requests are refused and come again.
public final class CheckpointSender implements PeerService.CheckpointSource {
    private static final Logger LOG = LoggerFactory.getLogger(CheckpointSender.class);

    private static final int MAX_TRANSFERS = 2;

    private final Ticker ticker;
    private final ReplicatedState state;
    private final Path root;
    private final Semaphore permits = new Semaphore(MAX_TRANSFERS);
    private final AtomicLong numbers = new AtomicLong();

    /// @param root for the checkpoints: on the file system of the state, emptied here
    public CheckpointSender(ReplicatedState state, Path root, Ticker ticker) throws IOException {
        this.ticker = ticker;
        this.state = state;
        this.root = root;
        Directories.delete(root);
    }

    @Override
    public void stream(byte[] payload, PeerStream receiver) {
        if (payload.length != Long.BYTES) {
            throw new StreamException(GrpcCode.INVALID_ARGUMENT, "no index of the log");
        }
        if (!permits.tryAcquire()) {
            throw new StreamException(GrpcCode.RESOURCE_EXHAUSTED, "too many checkpoint transfers");
        }
        PeerCounters.Transfers transfers =
                receiver.counters().orElseGet(PeerCounters::new).sentSnapshots();
        long atLeast = ByteBuffer.wrap(payload).getLong();
        Thread.ofPlatform()
                .daemon()
                .name("checkpoint-send")
                .start(() -> {
                    transfers.began();
                    long beganNanos = ticker.nanos();
                    boolean sent = false;
                    try {
                        sent = send(atLeast, receiver);
                    } finally {
                        transfers.ended(sent, ticker.nanos() - beganNanos);
                        permits.release();
                    }
                });
    }

    private boolean send(long atLeast, PeerStream receiver) {
        Path directory = root.resolve(Long.toString(numbers.incrementAndGet()));
        try {
            Files.createDirectories(root);
            LogPosition position = state.checkpoint(directory);
            if (position.index() < atLeast) {
                receiver.fail(
                        new StreamException(
                                GrpcCode.UNAVAILABLE, "applied only to " + position.index()));
                return false;
            }
            LOG.info("sending a checkpoint at {} to a member that needs it", position.index());
            write(receiver, new CheckpointFrame.Position(position));
            List<Path> files = Directories.files(directory);
            for (Path file : files) {
                send(directory, file, receiver);
            }
            write(receiver, new CheckpointFrame.End(files.size()));
            receiver.complete();
            return true;
        } catch (IOException | RuntimeException e) {
            LOG.warn("sending a checkpoint failed: {}", e.toString());
            receiver.fail(new StreamException(GrpcCode.UNAVAILABLE, e));
            return false;
        } finally {
            deleteQuietly(directory);
        }
    }

    private static void send(Path directory, Path file, PeerStream receiver) throws IOException {
        String name = directory.relativize(file).toString().replace('\\', '/');
        write(receiver, new CheckpointFrame.FileStart(name, Files.size(file)));
        CRC32C crc = new CRC32C();
        ByteBuffer piece = ByteBuffer.allocate(CheckpointFrame.PIECE_BYTES);
        try (FileChannel channel = FileChannel.open(file)) {
            while (channel.read(piece.clear()) >= 0) {
                piece.flip();
                crc.update(piece.duplicate());
                write(receiver, new CheckpointFrame.Piece(piece));
            }
        }
        write(receiver, new CheckpointFrame.FileEnd(crc.getValue()));
    }

    private static void deleteQuietly(Path directory) {
        try {
            Directories.delete(directory);
        } catch (IOException e) {
            LOG.warn("{} could not be deleted: {}", directory, e.toString());
        }
    }

    /// Waits until the receiver takes more, so that little is buffered here.
    private static void write(PeerStream receiver, CheckpointFrame frame) throws IOException {
        try {
            if (!receiver.awaitRoom()) {
                throw new IOException("the receiver is gone");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
        receiver.send(OutboundMessage.of(CheckpointFrame.encode(frame)));
    }
}
