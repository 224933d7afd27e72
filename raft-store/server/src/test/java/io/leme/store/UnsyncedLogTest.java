package io.leme.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `--unsafe-no-fsync`: what the JVM itself reports about syncs while keys are put.
@Tag("server")
class UnsyncedLogTest {
    private static final String SYNCS = "etcd_disk_wal_fsync_duration_seconds_count";
    private static final int PUTS = 20;

    @TempDir Path directory;

    @Test
    void putsAreNotSyncedAndStillThereAfterARestart() throws Exception {
        try (RunningStore store = RunningStore.start(directory, "http", "--unsafe-no-fsync")) {
            assertThat(syncsWhilePutting(store)).isEmpty();
            assertThat(store.get("/metrics")).containsPattern("(?m)^" + SYNCS + " 0(\\.0)?$");
        }

        try (RunningStore store = RunningStore.start(directory, "http")) {
            assertThat(keys(store)).isEqualTo(PUTS);
            assertThat(syncsWhilePutting(store)).hasSizeGreaterThanOrEqualTo(PUTS);
            assertThat(store.get("/metrics")).doesNotContainPattern("(?m)^" + SYNCS + " 0");
        }
    }

    /// Puts keys one after the other.
    ///
    /// @return the syncs of files of the log meanwhile
    private List<RecordedEvent> syncsWhilePutting(RunningStore store) throws IOException {
        Path file = directory.resolve("syncs.jfr");
        ManagedChannel channel = store.connect();
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            for (int i = 0; i < PUTS; i++) {
                var put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("key" + i));
                KVGrpc.newBlockingStub(channel).put(put.build());
            }
            recording.stop();
            recording.dump(file);
        }
        return RecordingFile.readAllEvents(file).stream()
                .filter(sync -> String.valueOf(sync.getString("path")).contains("log_"))
                .toList();
    }

    private static long keys(RunningStore store) {
        ManagedChannel channel = store.connect();
        var all =
                RangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("key"))
                        .setRangeEnd(ByteString.copyFromUtf8("kez"));
        RangeResponse found = KVGrpc.newBlockingStub(channel).range(all.build());
        return found.getCount();
    }
}
