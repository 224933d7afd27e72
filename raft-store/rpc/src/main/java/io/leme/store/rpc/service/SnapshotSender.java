package io.leme.store.rpc.service;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.leme.common.digest.Digests;
import io.leme.store.config.Release;
import io.leme.store.rpc.call.BlockingCall;
import io.leme.store.rpc.call.BlockingSender;
import io.leme.store.rpc.call.LoopbackServer;
import io.leme.store.service.maintenance.SnapshotArchives;
import io.leme.store.service.maintenance.SnapshotArchives.Content;
import io.leme.store.service.maintenance.SnapshotArchives.Format;
import io.leme.wire.rpc.SnapshotResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends a copy of the state to a client as etcd does: in pieces, and then a piece of its own with
/// the SHA-256 of all others.
final class SnapshotSender implements BlockingCall.Sender, SnapshotArchives.Receiver {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotSender.class);

    /// etcd sends pieces of this size. Clients of the JSON gateway may expect lines no longer.
    private static final int IN_PROCESS_PIECE_BYTES = 32 << 10;

    /// Each message costs both sides a wake-up and buffers. Clients take 4 MiB by default.
    private static final int PIECE_BYTES = 512 << 10;

    /// So many bytes may wait for the client, so that reading and sending overlap.
    private static final int AHEAD_BYTES = 2 * PIECE_BYTES;

    private static final Duration WAIT = Duration.ofSeconds(1);

    /// Ends the call of a client that has stopped reading, because other snapshots may wait for it.
    private static final Duration MAX_STALL = Duration.ofMinutes(5);

    private final SnapshotArchives backups;
    private final Format format;
    private final BlockingSender<SnapshotResponse> sender;
    private final StreamObserver<SnapshotResponse> observer;

    SnapshotSender(
            SnapshotArchives backups, Format format, StreamObserver<SnapshotResponse> observer) {
        this.backups = backups;
        this.format = format;
        this.sender = new BlockingSender<>(observer);
        this.observer = observer;
        ((ServerCallStreamObserver<SnapshotResponse>) observer).setOnReadyThreshold(AHEAD_BYTES);
    }

    @Override
    public void send() throws StatusException {
        try {
            backups.send(format, this);
        } catch (UncheckedIOException failure) {
            throw status(Objects.requireNonNull(failure.getCause()));
        } catch (IOException failure) {
            throw status(failure);
        }
        observer.onCompleted();
    }

    @Override
    public void requireConnected() {
        if (Context.current().isCancelled()) {
            throw new UncheckedIOException(new ClientGoneException(Status.CANCELLED.asException()));
        }
    }

    @Override
    public void receive(Content content, Runnable whileWaiting) throws IOException {
        LOG.info("sending a snapshot of {} bytes", content.sizeBytes());
        var pieces = new Pieces(content.sizeBytes(), whileWaiting);
        content.writer().writeTo(pieces);
        pieces.finish();
        LOG.info("sent a snapshot of {} bytes", content.sizeBytes());
    }

    private static StatusException status(IOException failure) {
        return failure instanceof ClientGoneException gone
                ? gone.status
                : Status.UNAVAILABLE
                        .withDescription("etcdserver: the snapshot cannot be read: " + failure)
                        .asException();
    }

    /// The client has disconnected, or stopped reading.
    private static final class ClientGoneException extends IOException {
        private static final long serialVersionUID = 1L;

        private final transient StatusException status;

        ClientGoneException(StatusException status) {
            super(status);
            this.status = status;
        }
    }

    /// Splits the bytes that are written into messages.
    private final class Pieces extends OutputStream {
        private final Runnable whileWaiting;
        private final MessageDigest digest = Digests.sha256();
        private final boolean inProcess = LoopbackServer.isCurrentCallInProcess();
        private final byte[] piece = new byte[inProcess ? IN_PROCESS_PIECE_BYTES : PIECE_BYTES];
        private int filled;
        private long remaining;

        Pieces(long size, Runnable whileWaiting) {
            this.remaining = size;
            this.whileWaiting = whileWaiting;
        }

        @Override
        public void write(int octet) throws IOException {
            write(new byte[] {(byte) octet}, 0, 1);
        }

        @Override
        public void write(byte[] source, int offset, int count) throws IOException {
            int done = 0;
            while (done < count) {
                int part = Math.min(count - done, piece.length - filled);
                System.arraycopy(source, offset + done, piece, filled, part);
                filled += part;
                done += part;
                if (filled == piece.length) {
                    flush();
                }
            }
        }

        void finish() throws IOException {
            flush();
            send(ByteString.copyFrom(digest.digest()));
        }

        @Override
        public void flush() throws IOException {
            if (filled == 0) {
                return;
            }
            digest.update(piece, 0, filled);
            remaining -= filled;
            // The port copies a message at once, but a client in this process gets the message
            // itself.
            send(
                    inProcess
                            ? ByteString.copyFrom(piece, 0, filled)
                            : UnsafeByteOperations.unsafeWrap(piece, 0, filled));
            filled = 0;
        }

        private void send(ByteString bytes) throws ClientGoneException {
            try {
                awaitClient();
                requireConnected();
                observer.onNext(
                        SnapshotResponse.newBuilder()
                                .setBlob(bytes)
                                .setRemainingBytes(remaining)
                                .setVersion(Release.ETCD_SNAPSHOT_VERSION)
                                .build());
            } catch (StatusException gone) {
                throw new ClientGoneException(gone);
            }
        }

        private void awaitClient() throws StatusException {
            for (long waits = 1; !sender.awaitReady(WAIT); waits++) {
                whileWaiting.run();
                if (waits >= MAX_STALL.dividedBy(WAIT)) {
                    throw BlockingCall.failure(
                            "etcdserver: the client has stopped reading the snapshot");
                }
            }
        }
    }
}
