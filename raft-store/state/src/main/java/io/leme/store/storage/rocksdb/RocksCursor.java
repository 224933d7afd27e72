package io.leme.store.storage.rocksdb;

import io.leme.store.base.Bytes;
import io.leme.store.storage.CloseGuard;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.SkipLimitException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/// Iterates with a RocksDB iterator. Keys and values are copied into reused arrays, which is faster
/// than RocksDB's methods that allocate an array for each.
final class RocksCursor implements Cursor {
    static final int NO_SKIP_LIMIT = 0;

    private static final int INITIAL_KEY_BYTES = 128;
    private static final int INITIAL_VALUE_BYTES = 1024;

    private final RocksIterator iterator;
    private final ReadOptions options;
    private final @Nullable Slice lower;
    private final @Nullable Slice upper;
    private final CloseGuard closeGuard;
    private final RocksFailures failures;
    private final Bounds bounds;
    private byte[] key = new byte[INITIAL_KEY_BYTES];
    private byte[] value = new byte[INITIAL_VALUE_BYTES];
    private boolean started;
    private boolean closed;

    /// The rows with `from <= key < until`.
    ///
    /// @param reverse whether they are read from the last to the first
    /// @param skipLimit how many tombstones and old rows a move may pass, or [#NO_SKIP_LIMIT]
    record Bounds(Bytes from, @Nullable Bytes until, boolean reverse, int skipLimit) {}

    /// The caller has entered `closeGuard` on behalf of this cursor.
    ///
    /// @param open creates the iterator with a copy of `shared` that has the bounds
    RocksCursor(
            Bounds bounds,
            ReadOptions shared,
            Function<ReadOptions, RocksIterator> open,
            CloseGuard closeGuard,
            RocksFailures failures) {
        this.failures = failures;
        this.bounds = bounds;
        this.closeGuard = closeGuard;
        this.options = new ReadOptions(shared).setMaxSkippableInternalKeys(bounds.skipLimit);
        this.lower = bounds.reverse ? new Slice(bounds.from.unsafeArray()) : null;
        this.upper = bounds.until == null ? null : new Slice(bounds.until.unsafeArray());
        if (lower != null) {
            options.setIterateLowerBound(lower);
        }
        if (upper != null) {
            options.setIterateUpperBound(upper);
        }
        this.iterator = open.apply(options);
    }

    @Override
    public boolean next() {
        requireOpen();
        if (!started) {
            start();
        } else if (bounds.reverse) {
            iterator.prev();
        } else {
            iterator.next();
        }
        return isOnRow();
    }

    private void start() {
        started = true;
        if (bounds.reverse) {
            iterator.seekToLast();
        } else {
            iterator.seek(bounds.from.unsafeArray());
        }
    }

    @Override
    public boolean seek(Bytes target) {
        requireOpen();
        started = true;
        iterator.seek(target.unsafeArray());
        return isOnRow();
    }

    @Override
    public boolean seekBelow(Bytes target) {
        requireOpen();
        iterator.seekForPrev(target.unsafeArray());
        return isOnRow() && (!key().equals(target) || next());
    }

    private boolean isOnRow() {
        if (iterator.isValid()) {
            return true;
        }
        requireNoError();
        return false;
    }

    @Override
    public Bytes key() {
        requireOpen();
        int length = iterator.key(key);
        if (length > key.length) {
            key = new byte[Math.max(length, 2 * key.length)];
            length = iterator.key(key);
        }
        return Bytes.wrap(Arrays.copyOf(key, length));
    }

    @Override
    public ByteBuffer value() {
        requireOpen();
        int length = iterator.value(value);
        if (length > value.length) {
            value = new byte[Math.max(length, 2 * value.length)];
            length = iterator.value(value);
        }
        return ByteBuffer.wrap(value, 0, length);
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("cursor is closed");
        }
    }

    private void requireNoError() {
        try {
            iterator.status();
        } catch (RocksDBException e) {
            if (bounds.skipLimit != NO_SKIP_LIMIT && RocksBackend.isIncomplete(e)) {
                throw new SkipLimitException();
            }
            throw failures.report("cannot read on", e);
        }
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        iterator.close();
        options.close();
        if (lower != null) {
            lower.close();
        }
        if (upper != null) {
            upper.close();
        }
        closeGuard.leave();
    }
}
