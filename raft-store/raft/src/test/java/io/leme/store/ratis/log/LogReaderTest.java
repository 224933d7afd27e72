package io.leme.store.ratis.log;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Reads a log with the entries 3 to 11 in three segments.
class LogReaderTest {
    /// A byte in the second record of a segment.
    private static final int IN_SECOND = 21;

    @TempDir Path directory;

    private final List<Long> indexes = new ArrayList<>();
    private Path middle;
    private Path open;

    @BeforeEach
    void writeSegments() throws IOException {
        Path segments = Files.createDirectories(directory.resolve("group/current"));
        Files.write(segments.resolve("log_3-5"), segment(3, 5));
        middle = Files.write(segments.resolve("log_6-8"), segment(6, 8));
        open =
                Files.write(
                        segments.resolve("log_inprogress_9"), Arrays.copyOf(segment(9, 11), 4096));
    }

    @Test
    void theEntriesOfTheRangeThatTheLogHasAreRead() throws IOException {
        assertThat(read(0, Long.MAX_VALUE)).isEmpty();
        assertThat(indexes).containsExactly(3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L, 11L);
        read(5, 9);
        assertThat(indexes).containsExactly(5L, 6L, 7L, 8L, 9L);
        read(0, 2);
        assertThat(indexes).isEmpty();
        read(Long.MAX_VALUE, Long.MAX_VALUE);
        assertThat(indexes).isEmpty();
    }

    @Test
    void damageIsAnErrorAfterTheEntriesBeforeItAndNoneOutsideTheRange() throws IOException {
        flip(middle, IN_SECOND);

        assertThatThrownBy(() -> read(0, 11))
                .hasMessageContaining("log_6-8 is damaged at byte 19, where entry 7 should be");
        assertThat(indexes).containsExactly(3L, 4L, 5L, 6L);
        read(0, 6);
        read(9, 11);
        assertThat(indexes).containsExactly(9L, 10L, 11L);
    }

    @Test
    void aShortenedOrMissingSegmentIsAnError() throws IOException {
        Files.write(middle, segment(6, 7));
        assertThatThrownBy(() -> read(0, 11)).hasMessageContaining("where entry 8 should be");

        Files.delete(middle);
        assertThatThrownBy(() -> read(0, 11)).hasMessageContaining("entries 6 to 8 are missing");
    }

    @Test
    void damageInTheOpenSegmentIsAnErrorIfEntriesFollow() throws IOException {
        flip(open, IN_SECOND);

        assertThatThrownBy(() -> read(0, 11)).hasMessageContaining("where entry 10 should be");
    }

    @Test
    void aTornEndIsReportedAndLeftAsItIs() throws IOException {
        byte[] whole = segment(9, 11);
        byte[] torn = Arrays.copyOf(whole, whole.length - 2);
        Files.write(open, torn);

        assertThat(read(9, 11)).contains(10L);
        assertThat(indexes).containsExactly(9L, 10L);
        assertThat(open).hasBinaryContent(torn);
    }

    private Optional<Long> read(long first, long last) throws IOException {
        indexes.clear();
        return LogReader.open(directory)
                .read(first, last, entry -> indexes.add(entry.position().index()));
    }

    private static void flip(Path file, int at) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[at] ^= 4;
        Files.write(file, bytes);
    }

    private static byte[] segment(long first, long last) throws IOException {
        var file = new ByteArrayOutputStream();
        file.writeBytes("RaftLog1".getBytes(US_ASCII));
        for (long index = first; index <= last; index++) {
            var record = new ByteArrayOutputStream();
            LogEntryProto.newBuilder()
                    .setTerm(1)
                    .setIndex(index)
                    .setStateMachineLogEntry(StateMachineLogEntryProto.getDefaultInstance())
                    .build()
                    .writeDelimitedTo(record);
            var checksum = new CRC32C();
            checksum.update(record.toByteArray());
            record.writeTo(file);
            file.writeBytes(ByteBuffer.allocate(4).putInt((int) checksum.getValue()).array());
        }
        return file.toByteArray();
    }
}
