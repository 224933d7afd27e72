package io.leme.store.archive.restore;

import io.leme.store.archive.bucket.Bucket;
import io.leme.store.archive.bucket.Buckets;
import io.leme.store.archive.format.ArchiveKeys;
import io.leme.store.archive.format.Catalog;
import io.leme.store.archive.format.HeadName;
import io.leme.store.archive.format.LogSegment;
import io.leme.store.archive.format.PieceCipher;
import io.leme.store.archive.format.Pieces;
import io.leme.store.archive.format.SegmentName;
import io.leme.store.archive.format.Timeline;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;

/// An archive that is open for reading.
public final class ArchiveReader implements AutoCloseable {
    /// Hides the round trips to S3. A segment has about 4 MiB at most.
    private static final int SEGMENTS_READ_AHEAD = 8;

    private final Bucket bucket;
    private final Catalog catalog;
    private final Pieces pieces;
    private final Optional<Timeline> only;

    /// A segment that is being read.
    record PendingSegment(SegmentName name, Future<LogSegment> content) {
        /// @throws BadPieceException when the segment can't be used
        LogSegment await() throws IOException {
            try {
                return content.get();
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while reading " + name);
            } catch (ExecutionException failed) {
                if (failed.getCause() instanceof IOException failure) {
                    throw failure;
                }
                throw new IllegalStateException("cannot read " + name, failed);
            }
        }
    }

    @FunctionalInterface
    interface PendingVisitor {
        /// Returns whether further segments are wanted.
        boolean visit(PendingSegment segment) throws IOException;
    }

    /// @param bucket closed with this object
    /// @param only the timeline to read; empty for all
    public ArchiveReader(Bucket bucket, PieceCipher cipher, Optional<Timeline> only) {
        this.bucket = bucket;
        this.catalog = new Catalog(bucket);
        this.pieces = new Pieces(bucket, cipher);
        this.only = only;
    }

    /// Opens the archive that a command line names.
    ///
    /// @throws IllegalArgumentException when the URL or the timeline is malformed
    /// @throws IOException when the keys can't be read
    public static ArchiveReader open(String url, Optional<Path> keyFile, Optional<String> timeline)
            throws IOException {
        Optional<Timeline> only =
                timeline.map(name ->
                        Timeline.parse(name)
                                .orElseThrow(() ->
                                        new IllegalArgumentException(
                                                name + " is not the name of a timeline")));
        PieceCipher cipher =
                keyFile.isPresent() ? ArchiveKeys.read(keyFile.get()) : PieceCipher.NONE;
        return new ArchiveReader(Buckets.open(url), cipher, only);
    }

    List<HeadName> heads(Timeline timeline) throws IOException {
        return catalog.heads(timeline);
    }

    Pieces pieces() {
        return pieces;
    }

    /// At least one, oldest first.
    List<Timeline> timelines() throws IOException {
        List<Timeline> all = catalog.timelines();
        if (all.isEmpty()) {
            throw new IOException(bucket + " holds no archive");
        }
        if (only.isPresent() && !all.contains(only.get())) {
            throw new IOException(
                    "%s has no timeline %s, only %s".formatted(bucket, only.get(), all));
        }
        return only.map(List::of).orElse(all);
    }

    TimelineContents contents(Timeline timeline) throws IOException {
        return TimelineContents.read(catalog, pieces, timeline);
    }

    /// Passes the segments with an entry after `index`, ordered by their last entries.
    void segmentsAfter(Timeline timeline, long index, PendingVisitor visitor) throws IOException {
        Deque<PendingSegment> pending = new ArrayDeque<>();
        var wanted = new AtomicBoolean(true);
        try (ExecutorService readers = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                catalog.segmentsAfter(
                        timeline,
                        index,
                        name -> {
                            pending.add(
                                    new PendingSegment(
                                            name, readers.submit(() -> pieces.readSegment(name))));
                            wanted.set(
                                    pending.size() <= SEGMENTS_READ_AHEAD
                                            || visitor.visit(pending.remove()));
                            return wanted.get();
                        });
                while (wanted.get() && !pending.isEmpty()) {
                    wanted.set(visitor.visit(pending.remove()));
                }
            } finally {
                readers.shutdownNow();
            }
        }
    }

    @Override
    public void close() {
        bucket.close();
    }
}
