package io.leme.store.offline.bolt;

import io.leme.store.base.Bytes;
import io.leme.store.offline.bolt.BoltWriter.Row;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Numbers pages in the order in which they come, and writes them in the layout that [Page] reads.
/// Failures of the stream are thrown as [UncheckedIOException].
final class PageOutput {
    static final int PAGE_BYTES = 4096;

    /// Follows the two meta pages, and is empty.
    private static final long FREELIST_PAGE = 2;

    /// Null if pages are only counted.
    private final @Nullable OutputStream target;

    private long nextPage;
    private byte[] buffer = new byte[PAGE_BYTES];

    /// An element of a branch page.
    record Child(Bytes firstKey, long page) {}

    private PageOutput(@Nullable OutputStream target) {
        this.target = target;
    }

    /// An output that only counts pages.
    static PageOutput counting() {
        return begin(null, 0, 0);
    }

    /// Writes the meta pages and the freelist of a file of `pageCount` pages.
    static PageOutput begin(@Nullable OutputStream target, long rootPage, long pageCount) {
        var pages = new PageOutput(target);
        for (long transaction = 0; transaction < FREELIST_PAGE; transaction++) {
            var meta = new Meta(PAGE_BYTES, rootPage, transaction);
            pages.write(
                    Page.META, 0, PAGE_BYTES, page -> meta.writeTo(page, FREELIST_PAGE, pageCount));
        }
        pages.write(Page.FREELIST, 0, PAGE_BYTES, page -> {});
        return pages;
    }

    static long pagesFor(long bytes) {
        return Math.ceilDiv(bytes, PAGE_BYTES);
    }

    /// The space of a row in a leaf page.
    static long bytesOf(Row row) {
        return (long) Page.ELEMENT_BYTES + row.key().length() + row.valueBytes();
    }

    static long branchBytes(List<Child> children) {
        long bytes = Meta.HEADER_BYTES;
        for (Child child : children) {
            bytes += Page.ELEMENT_BYTES + child.firstKey.length();
        }
        return bytes;
    }

    /// The id of the next page, which is the number of pages so far.
    long nextPage() {
        return nextPage;
    }

    /// @return the id of the page
    long leaf(List<Row> rows, int rowFlags) {
        long bytes = Meta.HEADER_BYTES;
        for (Row row : rows) {
            bytes += bytesOf(row);
        }
        return write(Page.LEAF, rows.size(), bytes, page -> fillLeaf(page, rows, rowFlags));
    }

    /// @return the id of the page
    long branch(List<Child> children) {
        return write(
                Page.BRANCH,
                children.size(),
                branchBytes(children),
                page -> fillBranch(page, children));
    }

    private static void fillLeaf(ByteBuffer page, List<Row> rows, int rowFlags) {
        ByteBuffer data = afterElements(page, rows.size());
        for (Row row : rows) {
            Bytes value = row.value().get();
            if (value.length() != row.valueBytes()) {
                throw new IllegalStateException("row " + row.key() + " has another size");
            }
            int offset = data.position() - page.position();
            page.putInt(rowFlags).putInt(offset).putInt(row.key().length()).putInt(value.length());
            row.key().putTo(data);
            value.putTo(data);
        }
    }

    private static void fillBranch(ByteBuffer page, List<Child> children) {
        ByteBuffer data = afterElements(page, children.size());
        for (Child child : children) {
            int offset = data.position() - page.position();
            page.putInt(offset).putInt(child.firstKey.length()).putLong(child.page);
            child.firstKey.putTo(data);
        }
    }

    private static ByteBuffer afterElements(ByteBuffer page, int count) {
        return page.duplicate().position(page.position() + count * Page.ELEMENT_BYTES);
    }

    private ByteBuffer blank(int size) {
        if (size > buffer.length) {
            buffer = new byte[size];
        } else {
            Arrays.fill(buffer, 0, size, (byte) 0);
        }
        return ByteBuffer.wrap(buffer, 0, size).order(ByteOrder.LITTLE_ENDIAN);
    }

    /// @param content fills the page after its header
    private long write(int flags, int count, long bytes, Consumer<ByteBuffer> content) {
        long id = nextPage;
        int pages = Math.toIntExact(pagesFor(bytes));
        nextPage += pages;
        if (target != null) {
            int size = Math.multiplyExact(pages, PAGE_BYTES);
            ByteBuffer page = blank(size);
            page.putLong(id).putShort((short) flags).putShort((short) count).putInt(pages - 1);
            content.accept(page);
            try {
                target.write(buffer, 0, size);
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
        return id;
    }
}
