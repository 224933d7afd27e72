package io.leme.store.ratis.log;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.leme.common.file.DurableFiles;
import io.leme.store.base.DamagedDataException.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.storage.RaftStorageMetadata;

/// Ratis' two small files beside the segments, each with a checksum and a second copy.
///
/// Ratis writes them without a checksum, so a flipped bit could make a member vote twice or count
/// other voters. No other member knows this one's vote, so the repair needs a local copy.
///
/// The checksum comes first, where a cut cannot remove it, and in a form that Ratis and earlier
/// releases skip. A file without one is accepted if it looks as Ratis writes it.
///
/// Test: `MetadataFileTest`.
public enum MetadataFile {
    /// Properties, with the checksum in a comment.
    TERM_AND_VOTE("raft-meta", "#crc32c %08x\n"),

    /// A log entry, with the checksum in the unused field 15, of eight bytes.
    CONFIGURATION("raft-meta.conf", "z\b%08x");

    private static final Pattern PROPERTIES =
            Pattern.compile("(?:#\n(?:#.*\n)?)?term=(\\d{1,18})\nvotedFor=\\p{XDigit}*\n");

    private final String fileName;
    private final String checksumFormat;

    MetadataFile(String fileName, String checksumFormat) {
        this.fileName = fileName;
        this.checksumFormat = checksumFormat;
    }

    /// As [#write], for the term and the vote.
    public static void writeVote(Path directory, RaftStorageMetadata vote) throws IOException {
        String text = "term=" + vote.getTerm() + "\nvotedFor=" + vote.getVotedFor() + "\n";
        TERM_AND_VOTE.write(directory, text.getBytes(ISO_8859_1));
    }

    /// The saved term; 0 for a member that has never run.
    static long readTerm(Path directory) throws IOException {
        return TERM_AND_VOTE
                .read(directory)
                .map(content -> PROPERTIES.matcher(new String(content, ISO_8859_1)))
                .filter(Matcher::matches)
                .map(properties -> Long.parseLong(properties.group(1)))
                .orElse(0L);
    }

    /// Writes the file and then its copy. They are durable when `directory` is synced.
    public void write(Path directory, byte[] content) throws IOException {
        byte[] stored = withChecksum(content);
        DurableFiles.replace(fileIn(directory), stored);
        DurableFiles.replace(copyIn(directory), stored);
    }

    /// The content; empty if it was never written. May be called during a write.
    ///
    /// @throws UnusableLogException when the file is damaged, or only its copy is left
    Optional<byte[]> read(Path directory) throws IOException {
        if (Files.exists(copyIn(directory))) {
            requireIn(directory);
        }
        Optional<byte[]> stored = bytesOf(fileIn(directory));
        Optional<byte[]> content = stored.flatMap(this::contentOf);
        if (stored.isPresent() && content.isEmpty()) {
            throw new UnusableLogException(Part.LOG, fileIn(directory) + " fails its checksum");
        }
        return content;
    }

    void requireIn(Path directory) throws UnusableLogException {
        if (Files.notExists(fileIn(directory))) {
            throw new UnusableLogException(Part.LOG, fileIn(directory) + " is missing");
        }
    }

    /// Checks the file as [#read] does. Adds a checksum if it has none, and renews a copy that
    /// differs.
    void refresh(Path directory) throws IOException {
        Optional<byte[]> content = read(directory);
        byte[] copy = bytesOf(copyIn(directory)).orElse(null);
        if (content.isPresent() && !Arrays.equals(copy, Files.readAllBytes(fileIn(directory)))) {
            write(directory, content.get());
            DurableFiles.force(directory);
        }
    }

    /// Replaces a damaged or missing file by its copy, if that is intact.
    void restore(Path directory) throws IOException {
        Optional<byte[]> copy = bytesOf(copyIn(directory)).flatMap(this::contentOf);
        if (copy.isPresent() && bytesOf(fileIn(directory)).flatMap(this::contentOf).isEmpty()) {
            write(directory, copy.get());
            DurableFiles.force(directory);
        }
    }

    private byte[] withChecksum(byte[] content) {
        var crc = new CRC32C();
        crc.update(content);
        return (checksumFormat.formatted(crc.getValue()) + new String(content, ISO_8859_1))
                .getBytes(ISO_8859_1);
    }

    private Optional<byte[]> contentOf(byte[] stored) {
        int start = Math.min(stored.length, checksumFormat.formatted(0).length());
        byte[] content = Arrays.copyOfRange(stored, start, stored.length);
        return Arrays.equals(stored, withChecksum(content))
                ? Optional.of(content)
                : Optional.of(stored).filter(this::isWrittenByRatis);
    }

    private boolean isWrittenByRatis(byte[] stored) {
        return switch (this) {
            case TERM_AND_VOTE -> PROPERTIES.matcher(new String(stored, ISO_8859_1)).matches();
            case CONFIGURATION -> isPlainConfiguration(stored);
        };
    }

    private static boolean isPlainConfiguration(byte[] stored) {
        try {
            LogEntryProto entry = LogEntryProto.parseFrom(stored);
            return entry.hasConfigurationEntry() && entry.getUnknownFields().asMap().isEmpty();
        } catch (IOException malformed) {
            return false;
        }
    }

    private static Optional<byte[]> bytesOf(Path file) throws IOException {
        return Files.notExists(file) ? Optional.empty() : Optional.of(Files.readAllBytes(file));
    }

    private Path fileIn(Path directory) {
        return directory.resolve(fileName);
    }

    private Path copyIn(Path directory) {
        return directory.resolve(fileName + ".copy");
    }
}
