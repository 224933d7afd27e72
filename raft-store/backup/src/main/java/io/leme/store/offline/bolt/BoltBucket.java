package io.leme.store.offline.bolt;

import io.leme.store.base.Bytes;
import io.leme.store.offline.BadSnapshotException;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A bucket: a named tree of rows, sorted by key.
public final class BoltBucket {
    private static final int MAX_DEPTH = 32;
    static final int HEADER_BYTES = 16;

    private final BoltFile file;
    private final long root;

    /// The page of a small bucket that is stored inline, in a row of its parent.
    private final Optional<Page> inline;

    /// Called with each row.
    @FunctionalInterface
    public interface Visitor {
        void row(Bytes key, Bytes value) throws IOException;
    }

    private interface RowVisitor {
        void row(int flags, Bytes key, MemorySegment value) throws IOException;
    }

    BoltBucket(BoltFile file, long root, Optional<Page> inline) {
        this.file = file;
        this.root = root;
        this.inline = inline;
    }

    /// Visits all rows except nested buckets.
    ///
    /// @throws BadSnapshotException when the tree is damaged
    public void forEach(Visitor visitor) throws IOException {
        walk((flags, key, value) -> {
            if ((flags & Page.BUCKET_ROW) == 0) {
                visitor.row(key, bytes(value));
            }
        });
    }

    /// The nested bucket with the given name.
    public Optional<BoltBucket> bucket(String name) throws IOException {
        Bytes nameBytes = Bytes.utf8(name);
        BoltBucket[] found = new BoltBucket[1];
        walk((flags, key, value) -> {
            if ((flags & Page.BUCKET_ROW) != 0 && key.equals(nameBytes)) {
                found[0] = nested(value);
            }
        });
        return Optional.ofNullable(found[0]);
    }

    /// Decodes the row of a nested bucket: its root page and a counter, followed by the page itself
    /// if the root is 0.
    private BoltBucket nested(MemorySegment row) {
        long page = row.get(Page.LONG, 0);
        return new BoltBucket(
                file,
                page,
                page == 0 ? Optional.of(new Page(row.asSlice(HEADER_BYTES))) : Optional.empty());
    }

    private void walk(RowVisitor visitor) throws IOException {
        try {
            new Walk(visitor).visit(inline.isPresent() ? inline.get() : file.page(root), 0);
        } catch (IndexOutOfBoundsException outOfBounds) {
            throw new BadSnapshotException("the database is damaged: " + outOfBounds.getMessage());
        }
    }

    /// One pass over the tree. It reads no more than the file has, also where damage makes many
    /// elements refer to the same page or the same bytes.
    private final class Walk {
        private final RowVisitor visitor;
        private long unreadBytes = file.sizeBytes();
        private @Nullable Bytes lastKey;

        Walk(RowVisitor visitor) {
            this.visitor = visitor;
        }

        void visit(Page page, int depth) throws IOException {
            if (depth > MAX_DEPTH) {
                throw new BadSnapshotException("the database is damaged: its pages form a cycle");
            }
            count(Meta.HEADER_BYTES + (long) page.count() * Page.ELEMENT_BYTES);
            switch (page.flags()) {
                case Page.BRANCH -> {
                    for (int i = 0; i < page.count(); i++) {
                        visit(file.page(page.child(i)), depth + 1);
                    }
                }
                case Page.LEAF -> {
                    for (int i = 0; i < page.count(); i++) {
                        row(page.rowFlags(i), page.key(i), page.value(i));
                    }
                }
                default ->
                        throw new BadSnapshotException(
                                "the database is damaged: page %d is not a branch or leaf"
                                        .formatted(page.id()));
            }
        }

        private void row(int flags, Bytes key, MemorySegment value) throws IOException {
            count(key.length() + value.byteSize());
            if (lastKey != null && key.compareTo(lastKey) <= 0) {
                throw new BadSnapshotException(
                        "the database is damaged: its keys are not in order");
            }
            lastKey = key;
            visitor.row(flags, key, value);
        }

        private void count(long bytes) throws BadSnapshotException {
            unreadBytes -= bytes;
            if (unreadBytes < 0) {
                throw new BadSnapshotException(
                        "the database is damaged: its pages or rows overlap");
            }
        }
    }

    private static Bytes bytes(MemorySegment value) {
        return Bytes.wrap(value.toArray(ValueLayout.JAVA_BYTE));
    }
}
