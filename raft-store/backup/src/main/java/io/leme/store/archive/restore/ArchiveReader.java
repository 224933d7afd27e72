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
import java.io.FilterInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// An archive that is open for reading.
public final class ArchiveReader implements AutoCloseable {
    private static final int READ_AHEAD_BYTES = 32 << 20;

    private final Bucket bucket;
    private final Catalog catalog;
    private final Pieces pieces;
    private final Optional<Timeline> only;

    /// A segment that is being read.
    record PendingSegment(SegmentName name, Pieces content) {
        /// @throws BadPieceException when the segment can't be used
        LogSegment await() throws IOException {
            return content.readSegment(name);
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

    /// The same pieces, whose reads report their progress to `log`.
    Pieces pieces(RestoreLog log) {
        return pieces.through(name ->
                new FilterInputStream(bucket.get(name)) {
                    private long bytes;

                    @Override
                    public int read(byte[] target, int offset, int length) throws IOException {
                        int count = in.read(target, offset, length);
                        bytes += Math.max(0, count);
                        log.progress(() -> "read %d MiB of %s".formatted(bytes >> 20, name));
                        return count;
                    }
                });
    }

    /// Whether the archive has a base of a timeline, also if another one was chosen.
    boolean holds(Timeline timeline) throws IOException {
        return !catalog.bases(timeline).isEmpty();
    }

    /// Whether the cluster has gone on after the end of a timeline that nobody has named.
    boolean isOutdated(TimelineContents timeline) throws IOException {
        return only.isEmpty() && catalog.leftAt(timeline.timeline()) > timeline.endIndex();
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
    void segmentsAfter(Timeline timeline, long index, RestoreLog log, PendingVisitor visitor)
            throws IOException {
        List<SegmentName> names = new ArrayList<>();
        catalog.unorderedSegmentsAfter(
                timeline,
                index,
                name -> {
                    log.progress(() -> "listed " + names.size() + " segments");
                    return names.add(name);
                });
        names.sort(SegmentName.ORDER);
        try (var prefetch = new SegmentPrefetch(bucket, names, READ_AHEAD_BYTES)) {
            for (SegmentName name : names) {
                if (!visitor.visit(new PendingSegment(name, pieces.through(prefetch.next())))) {
                    return;
                }
            }
        }
    }

    @Override
    public void close() {
        bucket.close();
    }
}
