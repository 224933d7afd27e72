package io.leme.store.storage;

import io.leme.store.base.Bytes;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Runs a check before each row, for reads that may take long. The check throws to end the read.
public final class CancellableReader implements Reader {
    private final Reader rows;
    private final Runnable check;

    public CancellableReader(Reader rows, Runnable check) {
        this.rows = rows;
        this.check = check;
    }

    @Override
    public @Nullable Bytes get(Table table, Bytes key) {
        check.run();
        return rows.get(table, key);
    }

    @Override
    public Cursor cursor(Table table, Bytes from, @Nullable Bytes until) {
        return new CancellableCursor(rows.cursor(table, from, until));
    }

    @Override
    public Cursor scan(Table table, Bytes from, @Nullable Bytes until) {
        return new CancellableCursor(rows.scan(table, from, until));
    }

    @Override
    public Cursor reverseCursor(Table table, Bytes from, @Nullable Bytes until) {
        return new CancellableCursor(rows.reverseCursor(table, from, until));
    }

    private final class CancellableCursor implements Cursor {
        private final Cursor cursor;

        CancellableCursor(Cursor cursor) {
            this.cursor = cursor;
        }

        @Override
        public boolean next() {
            check.run();
            return cursor.next();
        }

        @Override
        public boolean seek(Bytes target) {
            check.run();
            return cursor.seek(target);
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
