package io.leme.store.offline.bolt;

import io.leme.store.base.Bytes;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Writes a bbolt file to a stream, from buckets whose rows come in the order of their keys. Needs
/// no temporary file, and memory for about one page on each level of a tree.
///
/// The first pages name the last one. So the rows are read twice: [#measure] lays out the pages
/// without reading the values, and [#writeTo] writes them.
public final class BoltWriter {
    private final SortedMap<Bytes, Rows> buckets;
    private final long rootPage;
    private final long pageCount;

    /// The rows of a bucket, which must be the same on each call.
    @FunctionalInterface
    public interface Rows {
        /// Passes all rows to `sink`, in the order of their keys.
        void forEach(Consumer<Row> sink);
    }

    /// @param value called only when the row is written; has `valueBytes` bytes
    public record Row(Bytes key, int valueBytes, Supplier<Bytes> value) {
        public static Row of(Bytes key, Bytes value) {
            return new Row(key, value.length(), () -> value);
        }
    }

    private BoltWriter(SortedMap<Bytes, Rows> buckets, long rootPage, long pageCount) {
        this.buckets = buckets;
        this.rootPage = rootPage;
        this.pageCount = pageCount;
    }

    /// @param buckets the rows of each bucket, by its name
    public static BoltWriter measure(Map<String, Rows> buckets) {
        SortedMap<Bytes, Rows> sorted = new TreeMap<>();
        buckets.forEach((name, rows) -> sorted.put(Bytes.utf8(name), rows));
        PageOutput pages = PageOutput.counting();
        long rootPage = writeTrees(sorted, pages);
        return new BoltWriter(sorted, rootPage, pages.nextPage());
    }

    public long sizeBytes() {
        return pageCount * PageOutput.PAGE_BYTES;
    }

    public void writeTo(OutputStream target) throws IOException {
        try {
            PageOutput pages = PageOutput.begin(target, rootPage, pageCount);
            if (writeTrees(buckets, pages) != rootPage || pages.nextPage() != pageCount) {
                throw new IllegalStateException("the rows have changed since they were measured");
            }
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
    }

    /// @return the root page of the tree of buckets
    private static long writeTrees(SortedMap<Bytes, Rows> buckets, PageOutput pages) {
        SortedMap<Bytes, Long> roots = new TreeMap<>();
        buckets.forEach((name, rows) -> {
            var tree = new TreeWriter(pages, 0);
            rows.forEach(tree::add);
            roots.put(name, tree.finish());
        });
        var tree = new TreeWriter(pages, Page.BUCKET_ROW);
        roots.forEach((name, root) -> tree.add(Row.of(name, bucketHeader(root))));
        return tree.finish();
    }

    /// The root page, and a counter that etcd does not use.
    private static Bytes bucketHeader(long root) {
        return Bytes.wrap(
                ByteBuffer.allocate(BoltBucket.HEADER_BYTES)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .putLong(root)
                        .array());
    }
}
