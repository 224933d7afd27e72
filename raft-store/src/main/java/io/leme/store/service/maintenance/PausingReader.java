package io.leme.store.service.maintenance;

import io.leme.store.base.Bytes;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Pauses a long read at intervals: it checks whether the read is still wanted, and lets other
/// virtual threads run, because they are not preempted. Used by one thread.
final class PausingReader implements Reader {
    private static final int ROWS_BETWEEN_PAUSES = 256;

    private final Reader rows;
    private final Runnable check;
    private int sincePause;

    /// @param check throws to end the read
    PausingReader(Reader rows, Runnable check) {
        this.rows = rows;
        this.check = check;
    }

    @Override
    public @Nullable Bytes get(Table table, Bytes key) {
        countRow();
        return rows.get(table, key);
    }

    @Override
    public Cursor cursor(Table table, Bytes from, @Nullable Bytes until) {
        return new PausingCursor(rows.cursor(table, from, until));
    }

    // A virtual thread has no other way to give up its carrier without waiting.
    @SuppressWarnings("ThreadPriorityCheck")
    private void countRow() {
        if (++sincePause == ROWS_BETWEEN_PAUSES) {
            sincePause = 0;
            check.run();
            Thread.yield();
        }
    }

    private final class PausingCursor implements Cursor {
        private final Cursor cursor;

        PausingCursor(Cursor cursor) {
            this.cursor = cursor;
        }

        @Override
        public boolean next() {
            countRow();
            return cursor.next();
        }

        @Override
        public Bytes key() {
            return cursor.key();
        }

        @Override
        public ByteBuffer value() {
            return cursor.value();
        }

        @Override
        public void close() {
            cursor.close();
        }
    }
}
