package io.leme.store.archive.format;

import io.leme.store.consensus.CommittedEntry;
import io.leme.store.consensus.LogPosition;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.util.ArrayList;
import java.util.List;

/// Consecutive committed entries, at least one.
///
/// @param previous the entry before the first. As in Raft's replication, a segment continues a
///   state only if they agree on the term of the state's last entry.
public record LogSegment(LogPosition previous, List<CommittedEntry> entries) {
    public LogSegment {
        entries = List.copyOf(entries);
        if (entries.isEmpty()) {
            throw new IllegalArgumentException("a segment without entries");
        }
        long index = previous.index();
        for (CommittedEntry entry : entries) {
            if (entry.position().index() != ++index) {
                throw new IllegalArgumentException(
                        "%s in the place of entry %d".formatted(entry.position(), index));
            }
        }
    }

    public LogPosition end() {
        return entries.getLast().position();
    }

    /// Whether `position` is [#previous] or that of one of the entries.
    public boolean continues(LogPosition position) {
        return previous.equals(position)
                || entries.stream().anyMatch(entry -> entry.position().equals(position));
    }

    /// The entries after `index`.
    public List<CommittedEntry> after(long index) {
        return entries.subList(
                Math.clamp(index - previous.index(), 0, entries.size()), entries.size());
    }

    long bytes() {
        return entries.stream().mapToLong(entry -> entry.envelopes().remaining()).sum();
    }

    void writeTo(DataOutputStream out) throws IOException {
        out.writeLong(previous.term());
        WritableByteChannel channel = Channels.newChannel(out);
        for (CommittedEntry entry : entries) {
            out.writeLong(entry.position().term());
            out.writeInt(entry.envelopes().remaining());
            channel.write(entry.envelopes().duplicate());
        }
    }

    static LogSegment read(SegmentName name, DataInputStream in) throws IOException {
        var previous = new LogPosition(in.readLong(), name.first() - 1);
        List<CommittedEntry> entries = new ArrayList<>();
        for (long index = name.first(); index <= name.last(); index++) {
            var position = new LogPosition(in.readLong(), index);
            int length = in.readInt();
            // Allocates as the bytes come, so a damaged length costs no memory.
            byte[] envelopes = in.readNBytes(length);
            if (envelopes.length < length) {
                throw new EOFException("it ends within entry " + index);
            }
            entries.add(new CommittedEntry(position, ByteBuffer.wrap(envelopes)));
        }
        return new LogSegment(previous, entries);
    }
}
