package io.leme.gateway.cache.index;

import io.leme.gateway.cache.index.IndexKeys.Table;
import io.leme.gateway.cache.rocksdb.IndexDatabase;
import io.leme.gateway.storage.IndexSource;
import io.leme.gateway.storage.ObjectReference;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.NamespacedName;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// The rows and postings of one type. All methods may throw [IndexFailure].
///
/// Threads: any. Changes take the lock of the index; readers take none.
final class TypeIndex {
    private static final byte[] PRESENT = {};
    private static final int PURGED_AT_ONCE = 1000;

    final IndexDatabase database;
    final IndexKeys keys;
    final IndexTerms terms;
    final IndexProgress progress;

    private final long unreadableTerm;

    /// The bytes of the objects of each namespace that has any.
    private final Map<String, Long> usage = new ConcurrentHashMap<>();

    private final Set<String> changedUsage = new HashSet<>();
    private volatile String lineage;
    private long purged;
    private boolean dropped;

    /// An object as the index takes it.
    record Entry(NamespacedName name, IndexRow row) {}

    TypeIndex(IndexDatabase database, IndexKeys keys, IndexTerms terms) {
        this.database = database;
        this.keys = keys;
        this.terms = terms;
        this.unreadableTerm = terms.reference(ObjectReference.UNREADABLE);
        byte[] saved = database.get(keys.of(Table.PROGRESS, ""));
        this.progress = saved == null ? new IndexProgress() : IndexProgress.decode(saved);
        byte[] seen = database.get(keys.of(Table.LINEAGE, ""));
        this.lineage = seen == null ? "" : IndexKeys.text(seen, 0);
        usage.putAll(database.scan(keys.endOf(Table.USAGE), this::readUsage));
    }

    private Map<String, Long> readUsage(IndexDatabase.Cursor cursor) {
        Map<String, Long> all = new HashMap<>();
        for (byte[] key = cursor.seek(keys.of(Table.USAGE, "")); key != null; key = cursor.next()) {
            all.put(
                    IndexKeys.text(key, IndexKeys.PREFIX_BYTES),
                    ByteBuffer.wrap(cursor.value()).getLong());
        }
        return all;
    }

    Entry entryOf(ApiObject object) {
        return new Entry(object.name(), IndexRow.of(object, terms));
    }

    boolean isComplete() {
        return progress.complete;
    }

    /// The first revision for which the index answers, once it is complete.
    long oldest() {
        return progress.oldest;
    }

    Map<String, Long> usage() {
        return usage;
    }

    /// Of the store, when the index last changed; empty if it is not known.
    String lineage() {
        return lineage;
    }

    IndexRow row(String path) {
        return IndexRow.decode(database.get(keys.of(Table.ROWS, path)));
    }

    /// Applies all changes of a revision.
    ///
    /// @param changes with [IndexRow#NONE] for a deletion; empty to record progress
    /// @param seen the lineage of the store; empty to keep the last one
    synchronized void apply(long revision, List<Entry> changes, String seen) {
        write(batch -> {
            for (Entry each : changes) {
                progress.changed = each.name.path();
                replace(row(progress.changed), each, revision, batch::put);
            }
            progress.revision = revision;
            if (!seen.isEmpty() && !seen.equals(lineage)) {
                lineage = seen;
                batch.put(keys.of(Table.LINEAGE, ""), seen.getBytes(StandardCharsets.UTF_8));
            }
        });
    }

    /// Adds the next chunk of the scan. An object that has changed since the index was created has
    /// a row or a mark already, which later changes keep right.
    synchronized void add(IndexSource.Chunk chunk, List<Entry> entries) {
        Set<String> changed = database.scan(keys.of(Table.ROWS, chunk.next()), this::pathsAhead);
        write(batch -> {
            // RocksDB inserts a key faster if it follows the one before.
            var sorted = new TreeMap<byte[], byte[]>(Arrays::compareUnsigned);
            for (Entry each : entries) {
                if (changed.isEmpty() || !changed.contains(each.name.path())) {
                    replace(IndexRow.NONE, each, chunk.revision(), sorted::put);
                }
            }
            sorted.forEach(batch::put);
            progress.oldest = Math.max(progress.oldest, chunk.revision());
            progress.position = chunk.next();
            progress.setRemaining(chunk.remaining());
        });
        progress.complete = progress.remaining == 0;
    }

    /// Notes that a version which was indexed can't be read any more, as after the removal of its
    /// key. Its row keeps the size and the terms, which are still true.
    synchronized void noteUnreadable(ApiObject placeholder) {
        IndexRow row = row(placeholder.name().path());
        if (row.version() == placeholder.resourceVersion() && !row.has(unreadableTerm)) {
            var entry = new Entry(placeholder.name(), row.with(unreadableTerm));
            write(batch -> replace(row, entry, progress.revision, batch::put));
        }
    }

    private Set<String> pathsAhead(IndexDatabase.Cursor rows) {
        Set<String> paths = new HashSet<>();
        for (byte[] key = rows.seek(keys.of(Table.ROWS, progress.position));
                key != null;
                key = rows.next()) {
            paths.add(IndexKeys.text(key, IndexKeys.PREFIX_BYTES));
        }
        return paths;
    }

    private void replace(
            IndexRow before, Entry entry, long revision, BiConsumer<byte[], byte[]> put) {
        byte[] path = entry.name.path().getBytes(StandardCharsets.UTF_8);
        IndexRow after = entry.row;
        for (long term : after.terms()) {
            if (IndexTerms.hasPostings(term) && !before.has(term)) {
                put.accept(keys.of(Table.POSTINGS, term, path), PRESENT);
            }
        }
        for (long term : before.terms()) {
            if (IndexTerms.hasPostings(term) && !after.has(term)) {
                mark(keys.of(Table.POSTINGS, term, path), revision, put);
            }
        }
        if (after.exists()) {
            put.accept(keys.of(Table.ROWS, path), after.after(before).encode());
        } else {
            mark(keys.of(Table.ROWS, path), revision, put);
        }
        progress.count(
                Boolean.compare(after.exists(), before.exists()),
                Boolean.compare(after.has(unreadableTerm), before.has(unreadableTerm)));
        long growth = (long) after.bytes() - before.bytes();
        if (growth != 0) {
            usage.merge(
                    entry.name.namespace(),
                    growth,
                    (had, more) -> had + more == 0 ? null : had + more);
            changedUsage.add(entry.name.namespace());
        }
    }

    private void mark(byte[] key, long revision, BiConsumer<byte[], byte[]> put) {
        put.accept(key, IndexRow.mark(revision));
        put.accept(keys.of(Table.MARKS, revision, key), PRESENT);
    }

    /// Deletes some of the marks up to a revision. A scan still needs them.
    ///
    /// @return whether there may be more
    synchronized boolean purge(long revision) {
        List<byte[]> due =
                isComplete()
                        ? database.scan(
                                keys.of(Table.MARKS, revision + 1, IndexKeys.NO_PATH), this::marks)
                        : List.of();
        if (due.isEmpty()) {
            return false;
        }
        progress.oldest = Math.max(progress.oldest, revision);
        write(batch -> {
            for (byte[] mark : due) {
                purged = ByteBuffer.wrap(mark).getLong(IndexKeys.PREFIX_BYTES);
                byte[] key =
                        Arrays.copyOfRange(mark, IndexKeys.PREFIX_BYTES + Long.BYTES, mark.length);
                if (Arrays.equals(database.get(key), IndexRow.mark(purged))) {
                    batch.delete(key, null);
                }
                batch.delete(mark, null);
            }
        });
        return due.size() == PURGED_AT_ONCE && !dropped;
    }

    /// Begins after what was purged, because a seek steps over each deleted key.
    private List<byte[]> marks(IndexDatabase.Cursor cursor) {
        List<byte[]> due = new ArrayList<>();
        byte[] key = cursor.seek(keys.of(Table.MARKS, purged, IndexKeys.NO_PATH));
        for (; key != null && due.size() < PURGED_AT_ONCE; key = cursor.next()) {
            due.add(key);
        }
        return due;
    }

    private void write(Consumer<IndexDatabase.Batch> changes) {
        if (dropped) {
            return;
        }
        database.write(batch -> {
            changes.accept(batch);
            for (String namespace : changedUsage) {
                Long bytes = usage.get(namespace);
                if (bytes == null) {
                    batch.delete(keys.of(Table.USAGE, namespace), null);
                } else {
                    batch.put(
                            keys.of(Table.USAGE, namespace),
                            ByteBuffer.allocate(Long.BYTES).putLong(bytes).array());
                }
            }
            changedUsage.clear();
            batch.put(keys.of(Table.PROGRESS, ""), progress.encode());
        });
    }

    /// Stops all changes, and makes the index answer for no revision, before its keys are deleted.
    synchronized void retire() {
        dropped = true;
        progress.oldest = Long.MAX_VALUE;
    }
}
