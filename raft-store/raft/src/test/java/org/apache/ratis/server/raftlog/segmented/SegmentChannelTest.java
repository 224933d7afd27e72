package org.apache.ratis.server.raftlog.segmented;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.consensus.LogPosition;
import io.leme.store.ratis.log.AppliedMarker;
import io.leme.store.ratis.log.LogInspection;
import io.leme.store.ratis.log.MetadataFile;
import io.leme.store.ratis.log.SingleEntries;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SegmentChannelTest {
    @TempDir private Path directory;
    private Path file;
    @AutoClose private SegmentedRaftLogOutputStream segment;
    private final List<LogEntryProto> written = new ArrayList<>();
    private long bytes = SegmentedRaftLogFormat.getHeaderLength();

    @BeforeEach
    void open() throws IOException {
        file = directory.resolve("log_inprogress_0");
        segment =
                new SegmentedRaftLogOutputStream(
                        file.toFile(), false, 8 << 20, 1, ByteBuffer.allocate(1 << 20));
        SegmentChannel.useIn(segment);
    }

    @Test
    void onlyASmallEntryGetsZerosAheadWhichTheNextOnesFill() throws IOException {
        write(SegmentChannel.LARGE_BYTES);
        assertThat(file).hasSize(bytes);

        write(100);
        long allocated = bytes + SegmentChannel.AHEAD_BYTES;
        write(100);
        write(SegmentChannel.LARGE_BYTES);
        assertThat(file).hasSize(allocated);

        segment.close();
        assertThat(file).hasSize(bytes);
    }

    @Test
    void ratisReadsAnyMixOfSizes() throws IOException {
        var random = new Random(1);
        for (int i = 0; i < 60; i++) {
            write(random.nextInt(1 << random.nextInt(10, 19)));
        }

        assertThat(read()).isEqualTo(written);
    }

    @Test
    void aLargeEntryWhoseEndIsLostIsCutOff() throws IOException {
        write(SegmentChannel.LARGE_BYTES);
        write(SegmentChannel.LARGE_BYTES);
        try (var torn = FileChannel.open(file, StandardOpenOption.WRITE)) {
            torn.truncate(bytes - 5000);
        }
        MetadataFile.writeVote(directory, RaftStorageMetadata.getDefault());

        new LogInspection(directory, LogPosition.NONE, AppliedMarker.inMemory()).run();

        assertThat(read()).containsExactly(written.getFirst());
    }

    @Test
    void aSingleEntryIsFoundAlsoBeforeItsFileIsRenamed() throws IOException {
        write(100);
        long offset = bytes;
        write(200_000);

        ByteBuffer entry = SingleEntries.read(directory.resolve("log_0-1"), offset);

        assertThat(LogEntryProto.parseFrom(entry)).isEqualTo(written.getLast());
        assertThatThrownBy(() -> SingleEntries.read(file, offset + 1))
                .isInstanceOf(IOException.class);
        assertThatThrownBy(() -> SingleEntries.read(directory.resolve("log_2-3"), offset))
                .isInstanceOf(NoSuchFileException.class);
    }

    private void write(int size) throws IOException {
        var entry = LogEntryProto.newBuilder().setTerm(1).setIndex(written.size());
        entry.getStateMachineLogEntryBuilder()
                .setLogData(ByteString.copyFromUtf8("x".repeat(size)));
        written.add(entry.build());
        segment.write(written.getLast());
        segment.flush();
        bytes += LogSegment.getEntrySize(written.getLast(), LogSegment.Op.LOAD_SEGMENT_FILE);
    }

    private List<LogEntryProto> read() throws IOException {
        List<LogEntryProto> entries = new ArrayList<>();
        LogSegment.readSegmentFile(
                file.toFile(),
                LogSegmentStartEnd.valueOf(0),
                SizeInBytes.ONE_MB,
                CorruptionPolicy.EXCEPTION,
                null,
                entries::add);
        return entries;
    }
}
