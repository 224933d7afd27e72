package io.leme.store.follow;

import io.grpc.CallOptions;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.leme.store.auth.AuthTable;
import io.leme.store.command.FollowChange;
import io.leme.store.command.GrantLease;
import io.leme.store.command.KeyVersion;
import io.leme.store.config.FollowSettings;
import io.leme.store.offline.SnapshotFile;
import io.leme.store.offline.etcd.EtcdContent;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.SnapshotRequest;
import io.leme.wire.rpc.SnapshotResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A verified snapshot of the source in a temporary file. Used by one thread.
final class SourceSnapshot implements AutoCloseable {
    /// Temporary files leave this much to the log and the state.
    static final long SPARE_DISK_BYTES = 128L << 20;

    private static final Logger LOG = LoggerFactory.getLogger(SourceSnapshot.class);
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(5);

    /// Long, because a Leme reads its whole state before it sends the first byte.
    private static final Duration FIRST_BYTE_TIMEOUT = Duration.ofMinutes(10);

    private static final Duration MAX_SILENCE = Duration.ofSeconds(30);

    private final Replica replica;
    private final Path file;
    private final Arena arena;
    private long reportedNanos;

    @SuppressWarnings("MustBeClosedChecker") // The arena is closed with this.
    SourceSnapshot(Replica replica) throws IOException {
        this.replica = replica;
        this.file = Files.createTempFile(replica.directory(), "snapshot", ".db");
        this.arena = Arena.ofConfined();
        this.reportedNanos = replica.nanos();
    }

    /// The result is valid until this is closed.
    EtcdContent download(SourceMember source) throws IOException {
        var call =
                source.channel().newCall(MaintenanceGrpc.getSnapshotMethod(), CallOptions.DEFAULT);
        try (OutputStream out = Files.newOutputStream(file)) {
            var download = new Download(out);
            ClientCalls.asyncServerStreamingCall(
                    call, SnapshotRequest.getDefaultInstance(), download);
            while (!replica.endsWithin(download.done, Duration.ofSeconds(1))) {
                if (replica.nanos() - download.deadlineNanos > 0) {
                    throw Status.DEADLINE_EXCEEDED.asRuntimeException();
                }
                report("downloading a snapshot of the source, {} MiB so far", Files.size(file));
            }
            Waits.result(download.done);
        } finally {
            call.cancel("the download has ended", null);
        }
        return EtcdContent.of(new SnapshotFile(file), arena);
    }

    /// Writes on the connection's thread, because a hand-over for each 32 KB would limit the rate.
    private final class Download implements StreamObserver<SnapshotResponse> {
        final CompletableFuture<Boolean> done = new CompletableFuture<>();
        volatile long deadlineNanos = replica.nanos() + FIRST_BYTE_TIMEOUT.toNanos();
        private final long roomBytes = file.toFile().getUsableSpace() - SPARE_DISK_BYTES;
        private final OutputStream out;

        Download(OutputStream out) {
            this.out = out;
        }

        @Override
        public void onNext(SnapshotResponse piece) {
            deadlineNanos = replica.nanos() + MAX_SILENCE.toNanos();
            try {
                if (piece.getRemainingBytes() > roomBytes) {
                    throw new IOException(
                            "no room for " + (piece.getRemainingBytes() >> 20) + " MiB");
                }
                piece.getBlob().writeTo(out);
            } catch (IOException failure) {
                onError(new FollowException("cannot save the snapshot: " + failure.getMessage()));
            }
        }

        @Override
        public void onError(Throwable failure) {
            done.completeExceptionally(failure);
        }

        @Override
        public void onCompleted() {
            done.complete(true);
        }
    }

    /// Sends `content` through the log. The users come first, so that no key is ever without their
    /// protection.
    ///
    /// @param staged false for a cluster that is importing
    void replicate(EtcdContent content, long session, boolean staged) throws IOException {
        var pipeline = new Pipeline(session, content.compactRevision(), staged);
        if (replica.settings.mode() != FollowSettings.Mode.VIEW) {
            pipeline.send(new FollowChange.Users(AuthTable.encode(content.auth())));
        }
        List<GrantLease> leases = new ArrayList<>();
        content.forEachLease(lease -> leases.add(new GrantLease(lease.id(), lease.ttlSeconds())));
        MetadataPoller.commands(leases, List.of()).forEach(pipeline::send);
        pipeline.finish(content.forEachVersion(pipeline::add));
    }

    /// Fills the next command while one is being replicated. With two in flight, the log could
    /// order them differently.
    private final class Pipeline {
        private final long session;
        private final long compactRevision;
        private final boolean staged;
        private final List<KeyVersion> rows = new ArrayList<>();
        private CompletableFuture<?> inFlight = CompletableFuture.completedFuture(true);
        private long bytes;
        private long totalBytes;
        private long parts;

        Pipeline(long session, long compactRevision, boolean staged) {
            this.staged = staged;
            this.session = session;
            this.compactRevision = compactRevision;
        }

        void add(KeyVersion row) {
            long rowBytes = EventBatcher.bytesOf(row);
            if (rows.size() == EventBatcher.MAX_EVENTS
                    || (bytes > 0 && bytes + rowBytes > EventBatcher.MAX_BYTES)) {
                flush();
            }
            rows.add(row);
            bytes += rowBytes;
        }

        void finish(EtcdContent.End end) {
            flush();
            send(new FollowChange.SnapshotEnd(end.revision(), compactRevision, end.bumpRevision()));
            Waits.result(inFlight);
        }

        private void flush() {
            send(new FollowChange.SnapshotRows(compactRevision, rows));
            totalBytes += bytes;
            rows.clear();
            bytes = 0;
            report("importing the snapshot of the source, {} MiB of keys so far", totalBytes);
        }

        void send(FollowChange.Content content) {
            Waits.result(inFlight);
            inFlight =
                    replica.copy(
                            session, staged ? new FollowChange.Stage(parts++, content) : content);
        }
    }

    private void report(String format, long bytes) {
        if (replica.since(reportedNanos).compareTo(REPORT_INTERVAL) > 0) {
            reportedNanos = replica.nanos();
            LOG.info(format, bytes >> 20);
        }
    }

    @Override
    public void close() throws IOException {
        arena.close();
        Files.deleteIfExists(file);
    }
}
