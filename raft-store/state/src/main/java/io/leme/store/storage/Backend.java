package io.leme.store.storage;

import io.leme.store.base.Bytes;
import java.nio.file.Path;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// An open storage engine with its tables. Direct reads return the latest written rows; [#snapshot]
/// gives a consistent state across several reads.
///
/// Threads: every method may be called from any thread. [#close] waits for running calls, snapshots
/// and cursors, and every method but `close` throws [IllegalStateException] afterwards. Failures of
/// the engine are thrown as [StorageException] and mean that this member must stop.
public interface Backend extends Reader, AutoCloseable {
    Batch newBatch();

    /// A batch for very many rows of about `bytes` together. The caller must write it.
    default Batch newLargeBatch(long bytes) {
        return newBatch();
    }

    /// Writes `batch` atomically. It is visible at once, and survives a crash after the next
    /// [#flush].
    void write(Batch batch);

    /// Like [#write], but with a lower priority than other writes, for cleanups.
    void writeInBackground(Batch batch);

    Snapshot snapshot();

    @Override
    default Cursor reverseCursor(Table table, Bytes from, @Nullable Bytes until) {
        try (Snapshot now = snapshot()) {
            return now.reverseCursor(table, from, until);
        }
    }

    /// Waits until the underlying engine holds everything that was written before the call, and
    /// returns it. For background work that changes only rows that no log entry changes any more.
    /// The cursors of this backend may miss a row that such work adds under a new key.
    Backend drainToEngine();

    /// Makes everything durable that was written before the call, atomically across all tables.
    void flush();

    /// The value of `key` that would be left after a crash.
    @Nullable Bytes durable(Table table, Bytes key);

    /// Writes a copy of the state at some point at or after the call to `directory`, which must not
    /// exist and must be on the same file system. A backend can be opened on it.
    void checkpoint(Path directory);

    /// Checks all files against the checksums from when they were written. Delays no other call,
    /// and returns early when the backend is closed.
    <E extends Exception> void verify(VerificationProgress<E> progress) throws E;

    /// Like [#verify], for a backend that nobody writes. Compactions wait meanwhile, because they
    /// would replace the files that a checkpoint shares with its original.
    default void verifyCopy(VerificationProgress<RuntimeException> progress) {
        verify(progress);
    }

    /// Passes each corruption that a call or background work finds from now on to `handler`, which
    /// returns what the call throws.
    void onCorruption(Function<CorruptionException, StorageException> handler);

    /// Approximate size of the tables, on disk and in memory.
    long sizeBytes();

    /// Approximate part of [#sizeBytes] that would remain after [#compact].
    long liveBytes();

    /// Approximate part of [#sizeBytes] that is in memory only.
    long unflushedBytes();

    /// Frees the space of deleted and overwritten rows. May take long, but does not block other
    /// calls. Fails with NO_SPACE if the disk has no room for the rewritten tables.
    void compact();

    /// Frees the space of rows that were just deleted from `table`, if that is worth a rewrite and
    /// the disk has room for one. May take seconds, and fails if the backend is closed meanwhile.
    default void reclaim(Table table, long deletedBytes) {}

    /// Waits until all snapshots and cursors are closed, makes everything durable and closes the
    /// engine.
    @Override
    void close();
}
