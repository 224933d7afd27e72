package io.leme.store.ratis.log;

import io.leme.store.consensus.LogPosition;
import io.leme.store.consensus.StoredEntry;
import io.leme.store.ratis.config.PeerIds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/// Reads the entries of a log from its files, one segment at a time. It takes no lock and changes
/// nothing, so the member may run.
///
/// Test: `LogReaderTest`.
public final class LogReader {
    private final List<Segment> segments;

    /// Takes the entries in the order of their indexes.
    public interface Sink {
        void accept(StoredEntry entry) throws IOException;
    }

    private LogReader(List<Segment> segments) {
        this.segments = segments;
    }

    /// @param directory that of the whole log, with the directory of Ratis' group in it
    /// @throws UnusableLogException when it has no segments, or those of several clusters
    public static LogReader open(Path directory) throws IOException {
        List<List<Segment>> logs = new ArrayList<>();
        for (Path group : Segment.children(directory)) {
            logs.add(Segment.in(group.resolve("current")));
        }
        logs.removeIf(List::isEmpty);
        if (logs.isEmpty()) {
            throw new UnusableLogException("there is no log in " + directory);
        }
        if (logs.size() > 1) {
            throw new UnusableLogException(directory + " has the logs of several clusters");
        }
        return new LogReader(logs.getFirst());
    }

    /// The index with which the log begins. Earlier entries were deleted, or never received.
    public long firstIndex() {
        return segments.getFirst().first();
    }

    /// Reads the entries from `first` to `last` that the log has.
    ///
    /// @return the index after which the log ends with an incomplete record, if the reading has met
    ///   one. A crash leaves such a record, and the next start cuts it off.
    /// @throws UnusableLogException when an entry is damaged or missing. The sink has those before.
    public Optional<Long> read(long first, long last, Sink sink) throws IOException {
        long next = Math.max(first, firstIndex());
        for (Segment segment : segments) {
            if (next > last || segment.last().orElse(Long.MAX_VALUE) < next) {
                continue;
            }
            if (segment.first() > next) {
                throw new UnusableLogException(
                        "the entries %d to %d are missing before %s"
                                .formatted(next, segment.first() - 1, segment.file()));
            }
            SegmentScan scan = read(segment, next, last, sink);
            if (scan.lastIndex() < last && isTorn(segment, scan)) {
                return Optional.of(scan.lastIndex());
            }
            next = Math.max(next, scan.lastIndex() + 1);
        }
        return Optional.empty();
    }

    private static SegmentScan read(Segment segment, long first, long last, Sink sink)
            throws IOException {
        List<ByteBuffer> entries = new ArrayList<>();
        SegmentScan scan;
        try {
            scan = SegmentScan.ofCopy(segment.file(), segment.first(), entries::add);
        } catch (NoSuchFileException gone) {
            throw new UnusableLogException(
                    segment.file() + " was renamed or deleted while the log was read; try again");
        }
        for (long index = first; index <= Math.min(last, scan.lastIndex()); index++) {
            sink.accept(parse(segment, index, entries.get((int) (index - segment.first()))));
        }
        return scan;
    }

    /// @throws UnusableLogException for damage that a crash cannot have caused
    private boolean isTorn(Segment segment, SegmentScan scan) throws UnusableLogException {
        if (!scan.damaged() && scan.lastIndex() == segment.last().orElse(scan.lastIndex())) {
            return false;
        }
        if (segment.last().isEmpty() && segment.equals(segments.getLast()) && scan.torn()) {
            return true;
        }
        throw new UnusableLogException(
                "%s is damaged at byte %d, where entry %d should be"
                        .formatted(segment.file(), scan.intactBytes(), scan.lastIndex() + 1));
    }

    static StoredEntry parse(Segment segment, long index, ByteBuffer bytes)
            throws UnusableLogException {
        try {
            // The envelopes stay a view of `bytes`, which nobody changes.
            CodedInputStream input = UnsafeByteOperations.unsafeWrap(bytes).newCodedInput();
            input.enableAliasing(true);
            return convert(LogEntryProto.parseFrom(input));
        } catch (IOException malformed) {
            throw new UnusableLogException(
                    "entry %d in %s cannot be read: %s"
                            .formatted(index, segment.file(), malformed.getMessage()));
        }
    }

    private static StoredEntry convert(LogEntryProto entry) throws InvalidProtocolBufferException {
        var position = new LogPosition(entry.getTerm(), entry.getIndex());
        if (entry.hasStateMachineLogEntry()) {
            return new StoredEntry.Commands(
                    position, entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer());
        }
        if (!entry.hasConfigurationEntry()) {
            throw new InvalidProtocolBufferException("it has neither commands nor members");
        }
        RaftConfigurationProto members = entry.getConfigurationEntry();
        return new StoredEntry.Configuration(
                position,
                ids(members.getPeersList()),
                ids(members.getListenersList()),
                ids(members.getOldPeersList()));
    }

    private static List<Long> ids(List<RaftPeerProto> peers) throws InvalidProtocolBufferException {
        List<Long> ids = new ArrayList<>();
        for (RaftPeerProto peer : peers) {
            ids.add(
                    PeerIds.parseMember(peer.getId().toStringUtf8())
                            .orElseThrow(() ->
                                    new InvalidProtocolBufferException("a member has no id")));
        }
        return ids;
    }
}
