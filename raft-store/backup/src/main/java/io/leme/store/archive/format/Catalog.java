package io.leme.store.archive.format;

import io.leme.store.archive.bucket.Bucket;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Lists the pieces of an archive, from their names alone. Objects with other names are ignored.
/// The order of the results does not depend on that of the bucket.
public final class Catalog {
    private static final String LEFT = "/left/";

    private final Bucket bucket;

    /// Takes the segments of a listing.
    @FunctionalInterface
    public interface SegmentVisitor {
        /// Returns whether the listing goes on.
        boolean visit(SegmentName segment) throws IOException;
    }

    public Catalog(Bucket bucket) {
        this.bucket = bucket;
    }

    /// Oldest first.
    public List<Timeline> timelines() throws IOException {
        return bucket.folders().stream()
                .flatMap(name -> Timeline.parse(name).stream())
                .sorted()
                .toList();
    }

    /// By their indexes.
    public List<BaseName> bases(Timeline timeline) throws IOException {
        return all(BaseName.folder(timeline), name -> BaseName.parse(timeline, name));
    }

    /// By their terms. The last one counts.
    public List<HeadName> heads(Timeline timeline) throws IOException {
        return all(HeadName.folder(timeline), name -> HeadName.parse(timeline, name));
    }

    /// The name of an empty object, by which a follower records that the cluster has reached this
    /// index in a later timeline, which it does not find here.
    public static String leftMark(Timeline timeline, long index) {
        return timeline + LEFT + index;
    }

    /// The highest index of a [#leftMark], or -1.
    public long leftAt(Timeline timeline) throws IOException {
        return all(timeline + LEFT, name -> Optional.of(name.substring(name.lastIndexOf('/') + 1)))
                .stream()
                .filter(index -> index.matches("\\d{1,18}"))
                .mapToLong(Long::parseLong)
                .reduce(-1, Math::max);
    }

    /// Passes the segments that hold an entry after `index`, ordered by their last entries. They
    /// may overlap. So a hole before one of them may be covered by a later one.
    public void segmentsAfter(Timeline timeline, long index, SegmentVisitor visitor)
            throws IOException {
        List<SegmentName> segments = new ArrayList<>();
        unorderedSegmentsAfter(timeline, index, segments::add);
        segments.sort(SegmentName.ORDER);
        for (SegmentName segment : segments) {
            if (!visitor.visit(segment)) {
                return;
            }
        }
    }

    /// Passes the same segments as they are listed, which takes no memory.
    public void unorderedSegmentsAfter(Timeline timeline, long index, SegmentVisitor visitor)
            throws IOException {
        bucket.list(
                SegmentName.folder(timeline),
                SegmentName.lowerBound(timeline, index + 1),
                name -> {
                    Optional<SegmentName> segment =
                            SegmentName.parse(timeline, name).filter(each -> each.last() > index);
                    return segment.isEmpty() || visitor.visit(segment.get());
                });
    }

    private <T> List<T> all(String folder, Function<String, Optional<T>> parser)
            throws IOException {
        List<T> pieces = new ArrayList<>();
        bucket.list(
                folder,
                "",
                name -> {
                    parser.apply(name).ifPresent(pieces::add);
                    return true;
                });
        pieces.sort(Comparator.comparing(String::valueOf));
        return pieces;
    }
}
