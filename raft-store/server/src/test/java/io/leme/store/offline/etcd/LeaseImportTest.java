package io.leme.store.offline.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.UnknownFieldSet;
import io.leme.store.apply.BackendKind;
import io.leme.store.apply.StateRestore;
import io.leme.store.apply.StateUnderTest;
import io.leme.store.base.ByteInput;
import io.leme.store.base.Bytes;
import io.leme.store.consensus.LogPosition;
import io.leme.store.lease.Lease;
import io.leme.store.lease.LeaseClock.TimeToLive;
import io.leme.store.mvcc.ReadView;
import io.leme.store.offline.SnapshotFile;
import io.leme.store.offline.bolt.BoltWriter;
import io.leme.store.offline.bolt.BoltWriter.Row;
import io.leme.store.server.MemberLeases;
import io.leme.store.storage.Backend;
import io.leme.store.storage.BackendFactory;
import io.leme.store.storage.Table;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A database of etcd with two leases of a day, of which the first has an hour left.
class LeaseImportTest {
    private static final BackendFactory BACKENDS = BackendKind.HEAP.factory();
    private static final long DAY = 86_400;
    private static final long HOUR = 3_600;

    @TempDir Path directory;
    @AutoClose private StateUnderTest state;

    @BeforeEach
    void importDatabase() throws IOException {
        Path file = directory.resolve("db");
        try (OutputStream target = Files.newOutputStream(file)) {
            List<Row> leases = List.of(lease(1, HOUR), lease(2, 0));
            BoltWriter.measure(
                            Map.of(
                                    EtcdDatabase.KEYS,
                                    _ -> {},
                                    EtcdDatabase.META,
                                    _ -> {},
                                    EtcdDatabase.LEASES,
                                    leases::forEach))
                    .writeTo(target);
        }
        new EtcdSnapshot(new SnapshotFile(file), false, BACKENDS)
                .fill(directory.resolve("current"));
        restore();
    }

    @Test
    void theFirstLeaderCountsFromTheRemainingTime() {
        assertThat(timeOfFirstLease(4, 4).remainingSeconds()).isBetween(1L, HOUR);
        assertThat(state.leases()).containsExactly(new Lease(1, DAY, HOUR), new Lease(2, DAY));
    }

    @Test
    void aLaterLeaderGivesTheWholeTime() {
        assertThat(timeOfFirstLease(4, 5).remainingSeconds()).isGreaterThan(2 * HOUR);
    }

    @Test
    void aRestoreOfAStateThatHasRunForgetsTheRemainingTime() {
        state.applier().advance(new LogPosition(4, 2));
        state.close();

        restore();

        assertThat(state.leases()).containsExactly(new Lease(1, DAY), new Lease(2, DAY));
    }

    @Test
    void theRowBeginsAsEarlierReleasesReadIt() {
        try (ReadView view = state.applier().open()) {
            assertThat(new ByteInput(view.rows().get(Table.LEASES, key(1))).varint())
                    .isEqualTo(DAY);
        }
    }

    private TimeToLive timeOfFirstLease(long firstTerm, long electedIn) {
        var leases = new MemberLeases(state.applier(), Duration.ZERO);
        state.applier().advance(new LogPosition(firstTerm, 2));
        state.applier().advance(new LogPosition(electedIn, 3));
        leases.elected(electedIn);
        return leases.clock().timeToLive(1).orElseThrow();
    }

    private void restore() {
        try (Backend backend = BACKENDS.open(directory.resolve("current"))) {
            StateRestore.DEFAULT.run(backend);
        }
        state = new StateUnderTest(directory, BACKENDS);
    }

    private static Row lease(long id, long remainingSeconds) {
        var message =
                UnknownFieldSet.newBuilder()
                        .mergeVarintField(1, (int) id)
                        .mergeVarintField(2, (int) DAY)
                        .mergeVarintField(3, (int) remainingSeconds);
        return Row.of(key(id), Bytes.wrap(message.build().toByteArray()));
    }

    private static Bytes key(long id) {
        return Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(id).array());
    }
}
