package io.leme.store.mvcc.hash;

import io.leme.store.base.Bytes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Sorts versions by revision in limited memory: of those that are added in any order, it keeps the
/// lowest ones above the previous batch.
final class OldVersionBatch {
    /// Memory of a [Version] and of its place in the list, without the bytes of its key.
    private static final int OVERHEAD_BYTES = 96;

    private static final Comparator<Version> ORDER =
            (left, right) -> compare(left.mod, left.sub, right);

    private final long maxBytes;
    private final @Nullable Version after;
    private final List<Version> versions = new ArrayList<>();
    private long bytes;
    private @Nullable Version lowestDropped;

    /// Locates a version.
    ///
    /// @param supersededAt [#CURRENT], [#DELETION], or the revision that replaced the version
    /// @param place of a current version among the rows of `live`
    /// @param valueBytes size of the value of its [KeyBucketRow]
    record Version(long mod, long sub, Bytes key, long supersededAt, long place, int valueBytes) {
        static final long CURRENT = 0;
        static final long DELETION = -1;
    }

    /// @param after the last version of the previous batch; null for the first batch
    OldVersionBatch(long maxBytes, @Nullable Version after) {
        this.maxBytes = maxBytes;
        this.after = after;
    }

    /// Whether a version may belong to this batch. Only those may be added.
    boolean accepts(long mod, long sub) {
        return (after == null || compare(mod, sub, after) > 0)
                && (lowestDropped == null || compare(mod, sub, lowestDropped) < 0);
    }

    void add(Version version) {
        versions.add(version);
        bytes += OVERHEAD_BYTES + version.key.length();
        if (bytes <= maxBytes) {
            return;
        }
        // An eighth is dropped at once, so that the list is rarely sorted.
        versions.sort(ORDER);
        while (bytes > maxBytes - maxBytes / 8 && versions.size() > 1) {
            Version dropped = versions.removeLast();
            bytes -= OVERHEAD_BYTES + dropped.key.length();
            lowestDropped = dropped;
        }
    }

    /// Whether no version was dropped for a later batch.
    boolean isLast() {
        return lowestDropped == null;
    }

    List<Version> sorted() {
        versions.sort(ORDER);
        return versions;
    }

    private static int compare(long mod, long sub, Version other) {
        return mod == other.mod ? Long.compare(sub, other.sub) : Long.compare(mod, other.mod);
    }
}
