package io.leme.store.offline.bolt;

import io.leme.store.offline.BadSnapshotException;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/// A bbolt file, mapped into memory until its arena is closed.
public final class BoltFile {
    private final MemorySegment content;
    private final Meta meta;

    private BoltFile(MemorySegment content, Meta meta) {
        this.content = content;
        this.meta = meta;
    }

    /// @param contentBytes size of the pages; the file may have other content after them
    /// @throws BadSnapshotException when this is not a bbolt file
    public static BoltFile map(Path path, long contentBytes, Arena arena) throws IOException {
        try (FileChannel file = FileChannel.open(path)) {
            MemorySegment content = file.map(MapMode.READ_ONLY, 0, contentBytes, arena);
            Meta meta =
                    Meta.newest(content)
                            .orElseThrow(() ->
                                    new BadSnapshotException(path + " is not an etcd snapshot"));
            return new BoltFile(content, meta);
        }
    }

    /// The root bucket, which holds all others.
    public BoltBucket root() {
        return new BoltBucket(this, meta.root(), Optional.empty());
    }

    long sizeBytes() {
        return content.byteSize();
    }

    /// @throws IndexOutOfBoundsException when the file has no such page
    Page page(long id) throws BadSnapshotException {
        long offset = Objects.checkIndex(id, sizeBytes() / meta.pageSize()) * meta.pageSize();
        MemorySegment first = content.asSlice(offset, meta.pageSize());
        Page page = new Page(content.asSlice(offset, (1 + Page.overflow(first)) * meta.pageSize()));
        if (page.id() != id) {
            throw new BadSnapshotException(
                    "the database is damaged: page " + id + " has a wrong id");
        }
        return page;
    }
}
