package io.leme.store.offline.bolt;

import io.leme.store.base.Bytes;
import io.leme.store.offline.bolt.BoltWriter.Row;
import io.leme.store.offline.bolt.PageOutput.Child;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Builds the B+ tree of one bucket from its leaves upwards. A page is written when it is full, so
/// children come before their parents.
final class TreeWriter {
    /// bbolt panics when it deletes rows below a branch page with fewer children.
    private static final int MIN_CHILDREN = 2;

    /// A leaf takes more rows, in overflow pages, while more than one part in so many is unused.
    private static final int UNUSED_PART = 8;

    private final PageOutput pages;
    private final int rowFlags;
    private final List<Row> leaf = new ArrayList<>();
    private long leafBytes = Meta.HEADER_BYTES;
    private @Nullable Bytes lastKey;

    /// The pages without a parent so far, by their level; leaves come first.
    private final List<List<Child>> levels = new ArrayList<>();

    TreeWriter(PageOutput pages, int rowFlags) {
        this.pages = pages;
        this.rowFlags = rowFlags;
    }

    void add(Row row) {
        if (lastKey != null && lastKey.compareTo(row.key()) >= 0) {
            throw new IllegalArgumentException("row " + row.key() + " comes after " + lastKey);
        }
        lastKey = row.key();
        long rowBytes = PageOutput.bytesOf(row);
        if (!leaf.isEmpty() && isLeafFull(rowBytes)) {
            writeLeaf();
        }
        leaf.add(row);
        leafBytes += rowBytes;
    }

    /// Writes the remaining pages, and returns the root.
    long finish() {
        if (leaf.isEmpty()) {
            return pages.leaf(leaf, rowFlags);
        }
        writeLeaf();
        for (int level = 0; ; level++) {
            List<Child> children = levels.get(level);
            if (children.size() == 1) {
                return children.getFirst().page();
            }
            writeBranch(level, children);
        }
    }

    private boolean isLeafFull(long nextRowBytes) {
        long capacity = PageOutput.pagesFor(leafBytes) * PageOutput.PAGE_BYTES;
        long unused = capacity - leafBytes;
        return nextRowBytes > unused && unused * UNUSED_PART <= capacity;
    }

    private void writeLeaf() {
        var written = new Child(leaf.getFirst().key(), pages.leaf(leaf, rowFlags));
        leaf.clear();
        leafBytes = Meta.HEADER_BYTES;
        addChild(0, written);
    }

    /// Holds back [#MIN_CHILDREN] pages, so that the last branch of a level has enough.
    private void addChild(int level, Child child) {
        if (level == levels.size()) {
            levels.add(new ArrayList<>());
        }
        List<Child> children = levels.get(level);
        children.add(child);
        int ready = children.size() - MIN_CHILDREN;
        if (ready >= MIN_CHILDREN
                && PageOutput.branchBytes(children.subList(0, ready + 1)) > PageOutput.PAGE_BYTES) {
            writeBranch(level, children.subList(0, ready));
        }
    }

    /// Writes the parent of `children`, and removes them from their level.
    private void writeBranch(int level, List<Child> children) {
        var written = new Child(children.getFirst().firstKey(), pages.branch(children));
        children.clear();
        addChild(level + 1, written);
    }
}
