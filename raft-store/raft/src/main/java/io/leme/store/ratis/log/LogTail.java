package io.leme.store.ratis.log;

import io.leme.store.consensus.CommittedEntry;
import io.leme.store.consensus.StoredEntry;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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

    /// Room for the entry that exceeds the limit of a read, which would be read onto the heap.
    private static final int SPARE_BYTES = 256 << 10;

    /// About what an entry takes on the heap besides its bytes.
    private static final int ENTRY_OVERHEAD_BYTES = 128;

    /// A file is renamed when it is closed, and a listing at that moment may miss it.
    private static final int ATTEMPTS = 4;

    private final Path directory;
    private Place next = new Place(-1, -1, 0);
    private Optional<Segment> lastSegment = Optional.empty();

    /// Holds the entries of the last read. It is direct and reused, so that neither the JDK's file
    /// I/O nor the garbage collector copies them.
    private ByteBuffer buffer = ByteBuffer.allocate(0);

    /// Entry `index` is at `offset` of the segment that begins with `segmentFirst`.
    private record Place(long segmentFirst, long index, long offset) {}

    private interface RecordVisitor {
        void visit(Segment segment, LogRecord record) throws UnusableLogException;
    }

    /// @param directory that of the segments
    public LogTail(Path directory) {
        this.directory = directory;
    }

    /// As [io.leme.store.consensus.CommittedLog#read]. A damaged entry counts as absent.
    public List<CommittedEntry> read(long first, long last, int maxBytes) throws IOException {
        List<CommittedEntry> entries = new ArrayList<>();
        var _ =
                visit(
                        first,
                        last,
                        maxBytes,
                        (segment, record) -> entries.add(parse(segment, record)));
        return entries;
    }

    /// The number of entries from `first` on that pass their checksums, within the limits of
    /// [#read].
    int countIntact(long first, long last, int maxBytes) throws IOException {
        return visit(first, last, maxBytes, (_, _) -> {});
    }

    /// Returns the number of visited records.
    private int visit(long first, long last, int maxBytes, RecordVisitor visitor)
            throws IOException {
        int needed = maxBytes + SPARE_BYTES;
        buffer = buffer.capacity() < needed ? ByteBuffer.allocateDirect(needed) : buffer.clear();
        long index = first;
        long room = maxBytes;
        for (int misses = 0; misses < ATTEMPTS && room > 0 && index <= last; ) {
            long before = index;
            Optional<Segment> segment =
                    misses == 0 && isInLastSegment(index) ? lastSegment : segmentOf(index);
            lastSegment = segment;
            if (segment.isPresent()) {
                room = visit(segment.get(), index, last, room, visitor);
                index = Math.max(index, next.index);
            }
            misses = index == before ? misses + 1 : 0;
        }
        return (int) (index - first);
    }

    /// Returns the room that is left.
    private long visit(Segment segment, long first, long last, long room, RecordVisitor visitor)
            throws IOException {
        if (next.segmentFirst != segment.first() || next.index > first) {
            next = new Place(segment.first(), segment.first(), HEADER_BYTES);
        }
        long end = Math.min(last, segment.last().orElse(last));
        long left = room;
        try (FileChannel file = FileChannel.open(segment.file())) {
            var records = new RecordReader(file, next.offset, buffer);
            while (next.index <= end && left > 0) {
                LogRecord record = records.next();
                if (record.index() != next.index) {
                    throw new UnusableLogException("found entry " + record.index());
                }
                if (record.index() >= first) {
                    left -= record.entry().remaining() + ENTRY_OVERHEAD_BYTES;
                    visitor.visit(segment, record);
                }
                next = new Place(next.segmentFirst, next.index + 1, records.offset());
            }
        } catch (NoSuchFileException | EOFException | UnusableLogException ended) {
            LOG.debug("{} has no entry {}: {}", segment.file(), next.index, ended.toString());
        }
        return left;
    }

    /// Saves a listing of the directory, whose cost grows with the log. If the segment was closed
    /// meanwhile, its file is not found, and the next attempt lists the directory.
    private boolean isInLastSegment(long index) {
        return lastSegment
                .filter(known -> known.first() <= index && index <= known.last().orElse(index))
                .isPresent();
    }

    private Optional<Segment> segmentOf(long index) throws IOException {
        return Segment.in(directory).reversed().stream()
                .filter(segment -> segment.first() <= index)
                .findFirst()
                .filter(segment -> segment.last().orElse(index) >= index);
    }

    private static CommittedEntry parse(Segment segment, LogRecord record)
            throws UnusableLogException {
        StoredEntry entry = LogReader.parse(segment, record.index(), record.entry());
        return new CommittedEntry(
                entry.position(),
                switch (entry) {
                    case StoredEntry.Commands commands -> commands.envelopes();
                    case StoredEntry.Configuration _ -> ByteBuffer.allocate(0);
                });
    }
}
