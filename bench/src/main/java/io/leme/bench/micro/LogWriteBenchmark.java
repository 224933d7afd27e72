package io.leme.bench.micro;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Objects;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.segmented.SegmentChannel;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/// Measures the write and sync of one log entry, with its share of beginning segments, in the
/// directory for temporary files.
public class LogWriteBenchmark extends Microbenchmark {
    private static final int SEGMENT_BYTES = 8 << 20;
    private static final int RATIS_ZEROS = 512 << 10;

    /// The entries before which the file is filled with zeros.
    public enum ZerosAhead {
        OF_ALL,
        OF_SMALL
    }

    @Param({"3000", "30000"})
    private int entryBytes = 3000;

    @Param private ZerosAhead zeros = ZerosAhead.OF_SMALL;

    private final ByteBuffer buffer = ByteBuffer.allocateDirect(1 << 20);
    private LogEntryProto entry = LogEntryProto.getDefaultInstance();
    private final Path directory = directory(closer);
    private @Nullable SegmentedRaftLogOutputStream segment;
    private long written;

    @Setup
    public void open() throws IOException {
        closer.add("segment", () -> Objects.requireNonNull(segment).close());
        LogEntryProto.Builder builder = LogEntryProto.newBuilder();
        builder.getStateMachineLogEntryBuilder()
                .setLogData(ByteString.copyFrom(new byte[entryBytes]));
        entry = builder.build();
        beginSegment();
    }

    private void beginSegment() throws IOException {
        segment =
                new SegmentedRaftLogOutputStream(
                        directory.resolve("log_" + written).toFile(),
                        false,
                        SEGMENT_BYTES,
                        zeros == ZerosAhead.OF_ALL ? RATIS_ZEROS : 1,
                        buffer);
        if (zeros == ZerosAhead.OF_SMALL) {
            SegmentChannel.useIn(segment);
        }
    }

    @Benchmark
    public void write() throws IOException {
        SegmentedRaftLogOutputStream open = Objects.requireNonNull(segment);
        open.write(entry);
        open.flush();
        if (++written % (SEGMENT_BYTES / entryBytes) == 0) {
            open.close();
            beginSegment();
        }
    }
}
