package io.leme.store.ratis.log;

import io.leme.store.ratis.config.RatisSettings;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/// Reads consecutive records of a segment file into the caller's buffer, and onto the heap when
/// that is full.
final class RecordReader {
    private static final int READ_BYTES = 64 << 10;

    /// The longest varint of a length. Every record has at least this many bytes.
    private static final int LENGTH_BYTES = 5;

    private final FileChannel file;
    private long offset;
    private int aheadBytes = READ_BYTES;

    /// From its position to its limit, it has the bytes of the file that follow `offset`.
    private ByteBuffer buffer;

    /// @param offset of the first record
    /// @param buffer used from its position to its capacity. The position moves past each record in
    ///   it, so the reader of the next file can be given the same buffer.
    RecordReader(FileChannel file, long offset, ByteBuffer buffer) {
        this.file = file;
        this.offset = offset;
        this.buffer = buffer.limit(buffer.position());
    }

    /// A reader that reads no further than the record that it is asked for.
    static RecordReader ofOne(FileChannel file, long offset) {
        var reader = new RecordReader(file, offset, ByteBuffer.allocate(0));
        reader.aheadBytes = 0;
        return reader;
    }

    /// Where the next record begins in the file.
    long offset() {
        return offset;
    }

    /// @throws EOFException when the file ends before the record does
    /// @throws UnusableLogException when no intact record follows
    LogRecord next() throws IOException {
        require(LENGTH_BYTES);
        int start = buffer.position();
        long length = LogRecord.varint(buffer);
        int headerBytes = buffer.position() - start;
        buffer.position(start);
        if (length < 1 || length > RatisSettings.MAX_ENTRY_BYTES) {
            throw damaged();
        }
        int bytes = headerBytes + (int) length + LogRecord.CHECKSUM_BYTES;
        require(bytes);
        LogRecord record = LogRecord.at(buffer, buffer.position()).orElseThrow(this::damaged);
        buffer.position(record.end());
        offset += bytes;
        return record;
    }

    private UnusableLogException damaged() {
        return new UnusableLogException("no intact record begins at byte " + offset);
    }

    private void require(int bytes) throws IOException {
        if (buffer.capacity() - buffer.position() < bytes) {
            buffer = ByteBuffer.allocate(bytes + aheadBytes).put(buffer).flip();
        }
        while (buffer.remaining() < bytes) {
            int end = buffer.limit();
            ByteBuffer free =
                    buffer.duplicate()
                            .limit(Math.min(buffer.capacity(), end + READ_BYTES))
                            .position(end);
            if (file.read(free, offset + buffer.remaining()) < 0) {
                throw new EOFException("no whole record begins at byte " + offset);
            }
            buffer.limit(free.position());
        }
    }
}
