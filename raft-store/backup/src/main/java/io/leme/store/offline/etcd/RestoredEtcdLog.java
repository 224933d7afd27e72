package io.leme.store.offline.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.leme.common.file.DurableFiles;
import io.leme.common.protobuf.RawProtobuf;
import io.leme.store.config.ClusterSettings.MemberAddress;
import io.leme.store.config.MemberDirectory.Owner;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/// Recognizes the write-ahead log that `etcdutl snapshot restore` leaves, and reads the identity of
/// its member from it. With such a log, the database holds all data.
///
/// That log is one file with the ids of member and cluster, one entry in term 1 that adds each
/// member, and a snapshot at the last of them. An etcd that takes part in an election, or hears of
/// one, appends a higher term.
///
/// The file is a sequence of frames: 8 little-endian bytes with the length of a record and of its
/// padding, and then both. A record is a protobuf message with type (1), the CRC-32C of all data so
/// far (2), and data (3).
public final class RestoredEtcdLog {
    private static final String FIRST_FILE = "0000000000000000-0000000000000000.wal";
    private static final int METADATA = 1;
    private static final int ENTRY = 2;
    private static final int STATE = 3;
    private static final int CHECKSUM = 4;
    private static final int SNAPSHOT = 5;
    private static final int CONF_CHANGE = 1;
    private static final int ADD_NODE = 0;
    private static final int LENGTH_BITS = 56;
    private static final int MAX_RECORD_BYTES = 1 << 20;

    private final CRC32C checksum = new CRC32C();
    private final List<MemberAddress> members = new ArrayList<>();
    private long memberId;
    private long clusterId;
    private long snapshotIndex;

    private RestoredEtcdLog() {}

    /// Whether a directory has files of an etcd's log.
    public static boolean existsIn(Path directory) throws IOException {
        return !files(directory).isEmpty();
    }

    /// The member that the log in `directory` was made for. Empty if the log is missing, damaged or
    /// has anything that a restore does not write.
    public static Optional<Owner> read(Path directory) throws IOException {
        if (!files(directory).equals(List.of(FIRST_FILE))) {
            return Optional.empty();
        }
        var log = new RestoredEtcdLog();
        try (var frames =
                new DataInputStream(
                        new BufferedInputStream(
                                Files.newInputStream(directory.resolve(FIRST_FILE))))) {
            return log.isUnused(frames)
                    ? Optional.of(new Owner(log.memberId, log.clusterId, log.members))
                    : Optional.empty();
        }
    }

    private static List<String> files(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        return DurableFiles.children(directory).stream()
                .map(file -> file.getFileName().toString())
                .filter(name -> name.endsWith(".wal"))
                .toList();
    }

    private boolean isUnused(DataInputStream frames) {
        try {
            for (long frame = frame(frames); frame != 0; frame = frame(frames)) {
                long length = frame & (1L << LENGTH_BITS) - 1;
                if (length > MAX_RECORD_BYTES
                        || !take(RawProtobuf.parse(frames.readNBytes((int) length)))) {
                    return false;
                }
                frames.skipNBytes(frame >>> LENGTH_BITS & 7);
            }
        } catch (IOException | IllegalArgumentException damaged) {
            return false;
        }
        return snapshotIndex == members.size()
                && members.stream().anyMatch(member -> member.id() == memberId);
    }

    /// The header of the next frame; 0 at the end of the records, which zeros may follow.
    private static long frame(DataInputStream frames) throws IOException {
        return frames.available() == 0 ? 0 : Long.reverseBytes(frames.readLong());
    }

    /// @return whether a restore writes such a record
    private boolean take(RawProtobuf record) throws IOException {
        checksum.update(record.bytes(3).toByteArray());
        if (record.integer(2) != checksum.getValue()) {
            return false;
        }
        var data = RawProtobuf.parse(record.bytes(3).toByteArray());
        return switch ((int) record.integer(1)) {
            case CHECKSUM -> true;
            case METADATA -> {
                memberId = data.integer(1);
                clusterId = data.integer(2);
                yield true;
            }
            case ENTRY -> takeEntry(data);
            case STATE -> data.integer(1) == 1;
            case SNAPSHOT -> {
                snapshotIndex = data.integer(1);
                yield true;
            }
            default -> false;
        };
    }

    /// An entry has type (1), term (2) and data (4). A change of members has type (2), the id of
    /// the member (3), and its description as JSON (4).
    private boolean takeEntry(RawProtobuf entry) throws IOException {
        if (entry.integer(1) != CONF_CHANGE || entry.integer(2) != 1) {
            return false;
        }
        var change = RawProtobuf.parse(entry.bytes(4).toByteArray());
        if (change.integer(2) != ADD_NODE) {
            return false;
        }
        JsonNode member = new ObjectMapper().readTree(change.bytes(4).toByteArray());
        List<URI> peerUrls = new ArrayList<>();
        member.path("peerURLs").forEach(url -> peerUrls.add(URI.create(url.asText())));
        members.add(new MemberAddress(change.integer(3), member.path("name").asText(), peerUrls));
        return true;
    }
}
