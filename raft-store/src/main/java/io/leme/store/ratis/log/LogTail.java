package io.leme.store.ratis.log;

import io.leme.store.consensus.CommittedEntry;
import io.leme.store.consensus.StoredEntry;
import io.leme.store.ratis.config.RatisSettings;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Follows the files of a log that is being written. It remembers where it has stopped, so each
/// byte is read once. Ratis' own reads would load whole segments into its cache, which the writers
/// of the log share. [SegmentScan] describes the files.
///
/// Only committed entries may be asked for: their bytes never move. Used by one thread.
public final class LogTail {
    private static final Logger LOG = LoggerFactory.getLogger(LogTail.class);
    private static final int HEADER_BYTES = 8;
    private static final int BUFFER_BYTES = 64 << 10;

    /// About what an entry takes on the heap besides its bytes.
    private static final int ENTRY_OVERHEAD_BYTES = 128;

    /// A file is renamed when it is closed, and a listing at that moment may miss it.
    private static final int ATTEMPTS = 3;

    private final Path directory;
    private Place next = new Place(-1, -1, 0);

    /// Entry `index` is at `offset` of the segment that begins with `segmentFirst`.
    private record Place(long segmentFirst, long index, long offset) {}

    /// @param directory that of the segments
    public LogTail(Path directory) {
        this.directory = directory;
    }

    /// As [io.leme.store.consensus.CommittedLog#read]. A damaged entry counts as absent.
    public List<CommittedEntry> read(long first, long last, int maxBytes) throws IOException {
        List<CommittedEntry> entries = new ArrayList<>();
        long room = maxBytes;
        for (int misses = 0; misses < ATTEMPTS && room > 0 && first + entries.size() <= last; ) {
            int before = entries.size();
            Optional<Segment> segment = segmentOf(first + before);
            if (segment.isPresent()) {
                room = read(segment.get(), first + before, last, room, entries);
            }
            misses = entries.size() == before ? misses + 1 : 0;
        }
        return entries;
    }

    private Optional<Segment> segmentOf(long index) throws IOException {
        return Segment.in(directory).reversed().stream()
                .filter(segment -> segment.first() <= index)
                .findFirst()
                .filter(segment -> segment.last().orElse(index) >= index);
    }

    /// Returns the room that is left.
    private long read(Segment segment, long first, long last, long room, List<CommittedEntry> into)
            throws IOException {
        if (next.segmentFirst != segment.first() || next.index > first) {
            next = new Place(segment.first(), segment.first(), HEADER_BYTES);
        }
        long end = Math.min(last, segment.last().orElse(last));
        long left = room;
        try (var file = new FileInputStream(segment.file().toFile())) {
            file.skipNBytes(next.offset);
            var records = new DataInputStream(new BufferedInputStream(file, BUFFER_BYTES));
            while (next.index <= end && left > 0) {
                CommittedEntry entry = nextEntry(segment, records);
                if (entry.position().index() >= first) {
                    into.add(entry);
                    left -= entry.envelopes().remaining() + ENTRY_OVERHEAD_BYTES;
                }
            }
        } catch (FileNotFoundException unopened) {
            if (Files.exists(segment.file())) {
                throw unopened;
            }
        } catch (EOFException | UnusableLogException ended) {
            LOG.debug("{} has no entry {}: {}", segment.file(), next.index, ended.toString());
        }
        return left;
    }

    private CommittedEntry nextEntry(Segment segment, DataInputStream records) throws IOException {
        var checksum = new CRC32C();
        long length = 0;
        int lengthBytes = 0;
        for (int octet = 0x80; octet >= 0x80 && lengthBytes < Long.BYTES; lengthBytes++) {
            octet = records.readUnsignedByte();
            checksum.update(octet);
            length |= (octet & 0x7fL) << (7 * lengthBytes);
        }
        if (length == 0 || length > RatisSettings.MAX_ENTRY_BYTES) {
            throw new UnusableLogException("no record begins at byte " + next.offset);
        }
        byte[] bytes = new byte[(int) length];
        records.readFully(bytes);
        checksum.update(bytes);
        if (records.readInt() != (int) checksum.getValue()) {
            throw new UnusableLogException(
                    "the record at byte %d is damaged".formatted(next.offset));
        }
        StoredEntry entry = LogReader.parse(segment, next.index, ByteBuffer.wrap(bytes));
        if (entry.position().index() != next.index) {
            throw new UnusableLogException("found " + entry.position());
        }
        next =
                new Place(
                        next.segmentFirst,
                        next.index + 1,
                        next.offset + lengthBytes + length + Integer.BYTES);
        return new CommittedEntry(
                entry.position(),
                switch (entry) {
                    case StoredEntry.Commands commands -> commands.envelopes();
                    case StoredEntry.Configuration _ -> ByteBuffer.allocate(0);
                });
    }
}
