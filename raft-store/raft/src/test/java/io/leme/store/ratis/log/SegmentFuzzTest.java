package io.leme.store.ratis.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.fuzz.FuzzInputs;
import io.leme.fixtures.fuzz.FuzzTarget;
import io.leme.store.storage.files.ScratchDirectory;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/// The intact part of a segment is exactly the records that have not changed.
class SegmentFuzzTest implements FuzzTarget {
    private static final byte[] HEADER = FuzzInputs.bytes("RaftLog1");

    private final Path file = new ScratchDirectory().emptied().resolve("segment");
    private final List<byte[]> records =
            IntStream.range(0, 6).mapToObj(SegmentFuzzTest::record).toList();

    private static byte[] record(int index) {
        var entry = LogEntryProto.newBuilder().setTerm(term(index)).setIndex(index);
        if (index % 2 == 0) {
            entry.setMetadataEntry(MetadataProto.newBuilder().setCommitIndex(index));
        } else {
            ByteString data = ByteString.copyFromUtf8("data".repeat(12 * index));
            entry.setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder().setLogData(data));
        }
        var bytes = new ByteArrayOutputStream();
        try {
            entry.build().writeDelimitedTo(bytes);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        var checksum = new CRC32C();
        checksum.update(bytes.toByteArray());
        bytes.writeBytes(ByteBuffer.allocate(4).putInt((int) checksum.getValue()).array());
        return bytes.toByteArray();
    }

    private static long term(long index) {
        return 1 + 100 * index;
    }

    @Override
    public List<byte[]> seeds() {
        var whole = new ByteArrayOutputStream();
        whole.writeBytes(HEADER);
        records.forEach(whole::writeBytes);
        return List.of(HEADER, whole.toByteArray(), Arrays.copyOf(whole.toByteArray(), 1024));
    }

    @Override
    public boolean accepts(byte[] input) throws IOException {
        SegmentScan scan = SegmentScan.of(Files.write(file, input), 0, 2);
        int intact = 0;
        int at = HEADER.length;
        while (isAt(HEADER, input, 0)
                && intact < records.size()
                && isAt(records.get(intact), input, at)) {
            at += records.get(intact++).length;
        }
        assertThat(scan.lastIndex()).isEqualTo(intact - 1);
        assertThat(scan.termOfWanted()).isEqualTo(intact > 2 ? term(2) : -1);
        if (isAt(HEADER, input, 0)) {
            assertThat(scan.intactBytes()).isEqualTo(at);
            assertThat(scan.damaged())
                    .isEqualTo(IntStream.range(at, input.length).anyMatch(i -> input[i] != 0));
        }
        return !scan.damaged();
    }

    private static boolean isAt(byte[] part, byte[] input, int at) {
        int end = at + part.length;
        return end <= input.length && Arrays.equals(part, 0, part.length, input, at, end);
    }

    @Override
    public int inputsPerRound() {
        return 300;
    }
}
