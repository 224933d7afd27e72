package io.leme.store.ratis.log;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.leme.store.base.Sectors;
import io.leme.store.ratis.config.RatisSettings;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/// The result of reading a segment file of Ratis.
///
/// The file is the eight bytes `RaftLog1`, then [LogRecord]s, then zeros up to the space that was
/// allocated in advance.
///
/// @param lastIndex index of the last intact record in order; one less than the first index of the
///   segment when there is none
/// @param termOfWanted term of the entry that was asked for; -1 when it is not among the intact
///   ones
/// @param intactBytes length of the intact part
/// @param damaged whether something other than zeros follows, or an unreadable sector
/// @param torn whether the damage looks like an interrupted write. Intact records may follow it,
///   because of several that are written together any may reach the disk.
record SegmentScan(
        long lastIndex, long termOfWanted, long intactBytes, boolean damaged, boolean torn) {
    private static final byte[] HEADER = "RaftLog1".getBytes(US_ASCII);
    private static final int SECTOR_BYTES = 512;

    /// @param firstIndex first index of the segment
    /// @param wanted index of an entry whose term is asked for
    static SegmentScan of(Path file, long firstIndex, long wanted) throws IOException {
        try (FileChannel channel = FileChannel.open(file);
                Arena arena = Arena.ofConfined()) {
            long size = channel.size();
            requireSegmentSize(file, size);
            // Read first, because an unreadable sector of a mapped file is no IOException.
            long readable = Sectors.readableBytes(channel::read, 0, size);
            ByteBuffer bytes =
                    channel.map(FileChannel.MapMode.READ_ONLY, 0, readable, arena).asByteBuffer();
            SegmentScan scan = scan(bytes, firstIndex, wanted, _ -> {});
            return readable == size
                    ? scan
                    : new SegmentScan(
                            scan.lastIndex, scan.termOfWanted, scan.intactBytes, true, false);
        }
    }

    /// Scans a copy of the file, because a member that runs may shorten it.
    ///
    /// @param entries takes the entry of each intact record, in order
    static SegmentScan ofCopy(Path file, long firstIndex, Consumer<ByteBuffer> entries)
            throws IOException {
        requireSegmentSize(file, Files.size(file));
        return scan(ByteBuffer.wrap(Files.readAllBytes(file)), firstIndex, -1, entries);
    }

    /// The index of the record with which a file ends, whatever damage is before it. Empty if that
    /// record is not intact.
    static OptionalLong finalIndex(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            requireSegmentSize(file, channel.size());
            return finalIndex(channel::read, (int) channel.size());
        }
    }

    static OptionalLong finalIndex(Sectors.Source file, int size) throws IOException {
        int from = (int) Math.max(HEADER.length, Sectors.readableFrom(file, size));
        ByteBuffer bytes = ByteBuffer.allocate(Math.max(0, size - from));
        while (bytes.hasRemaining()) {
            if (file.read(bytes, from + bytes.position()) < 0) {
                return OptionalLong.empty();
            }
        }
        for (int at = 0; at < bytes.limit(); ) {
            Optional<LogRecord> found = LogRecord.at(bytes, at);
            at = found.map(LogRecord::end).orElse(at + 1);
            if (found.isPresent() && isZero(bytes, at, bytes.limit())) {
                return OptionalLong.of(found.get().index());
            }
        }
        return OptionalLong.empty();
    }

    private static void requireSegmentSize(Path file, long size) throws UnusableLogException {
        if (size > Integer.MAX_VALUE) {
            throw new UnusableLogException(file + " is too large for a log segment");
        }
    }

    private static SegmentScan scan(
            ByteBuffer bytes, long firstIndex, long wanted, Consumer<ByteBuffer> entries) {
        int at = headerBytes(bytes);
        long last = firstIndex - 1;
        long termOfWanted = -1;
        if (at == HEADER.length) {
            for (Optional<LogRecord> found = LogRecord.at(bytes, at);
                    found.isPresent() && found.get().index() == last + 1;
                    found = LogRecord.at(bytes, at)) {
                last++;
                at = found.get().end();
                entries.accept(found.get().entry());
                if (last == wanted) {
                    termOfWanted = found.get().term();
                }
            }
        }
        boolean damaged = !isZero(bytes, at, bytes.limit());
        return new SegmentScan(last, termOfWanted, at, damaged, damaged && isTorn(bytes, at));
    }

    /// Whether the record at `at` may be only partly written (etcd: `isTornEntry`). A killed
    /// process leaves a record without its end. A power loss can leave out any sector, which then
    /// still has the zeros of the allocation.
    private static boolean isTorn(ByteBuffer bytes, int at) {
        long end = at < HEADER.length ? at + 1 : endOfRecord(bytes, at);
        if (end > bytes.limit() || isZero(bytes, (int) end - 1, bytes.limit())) {
            return true;
        }
        for (int from = at; from < end; ) {
            int next = Math.min(bytes.limit(), (from / SECTOR_BYTES + 1) * SECTOR_BYTES);
            if (isZero(bytes, from, next)) {
                return true;
            }
            from = next;
        }
        return false;
    }

    /// The end of the record by its length, or that of an empty one if the length is impossible.
    private static long endOfRecord(ByteBuffer bytes, int at) {
        ByteBuffer in = bytes.duplicate().position(at);
        long length = LogRecord.varint(in);
        boolean possible = length > 0 && length <= RatisSettings.MAX_ENTRY_BYTES;
        return in.position() + (possible ? length : 0) + LogRecord.CHECKSUM_BYTES;
    }

    /// How many bytes of the header are present.
    private static int headerBytes(ByteBuffer bytes) {
        int at = 0;
        while (at < HEADER.length && at < bytes.limit() && bytes.get(at) == HEADER[at]) {
            at++;
        }
        return at;
    }

    private static boolean isZero(ByteBuffer bytes, int from, int until) {
        for (int at = from; at < until; at++) {
            if (bytes.get(at) != 0) {
                return false;
            }
        }
        return true;
    }
}
