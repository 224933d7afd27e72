package io.leme.store.conformance.disk;

import static io.leme.store.conformance.process.Space.alarms;
import static io.leme.store.conformance.process.Space.disarm;
import static io.leme.store.conformance.process.Space.forgetAll;
import static io.leme.store.conformance.process.Space.isFull;
import static io.leme.store.conformance.process.Space.putLarge;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.grpc.Status;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.leme.fixtures.Eventually;
import io.leme.fixtures.Programs;
import io.leme.fixtures.Promised;
import io.leme.store.base.Bytes;
import io.leme.store.base.Ticker;
import io.leme.store.conformance.process.Cluster;
import io.leme.store.conformance.process.ClusterPlan;
import io.leme.store.conformance.process.Keys;
import io.leme.store.conformance.process.Member;
import io.leme.store.conformance.process.Program;
import io.leme.store.conformance.process.Space;
import io.leme.store.storage.Batch;
import io.leme.store.storage.Table;
import io.leme.store.storage.rocksdb.RocksBackend;
import io.leme.store.storage.rocksdb.RocksLatencyMetrics;
import io.leme.store.storage.space.FreeSpace;
import io.leme.testbed.cluster.CallOutcome;
import io.leme.testbed.cluster.DiskImage;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
class FullDiskTest {
    private static final Duration BOUND = Duration.ofMinutes(2);

    /// The times of the health checks grow with the members' election timeout.
    private static final int ELECTION_SECONDS = 3;

    @TempDir private Path images;

    @Test
    void aMemberStartsOnAFullDiskAndLetsItsUserMakeRoom() throws IOException {
        try (DiskImage disk = smallDisk();
                Cluster cluster = Cluster.prepare(ClusterPlan.of(Program.LEME, 1), "full-disk")) {
            Member member = cluster.member(0);
            member.setDirectory(disk.root().resolve("data"));
            member.start();
            member.awaitReady();
            int stored = 0;
            while (!isFull(putLarge(member, "large/" + stored))) {
                assertThat(++stored).as(member::logTail).isLessThan(128);
            }
            assertThat(stored).isGreaterThan(10);
            Eventually.eventually("the alarm", () -> alarms(member).getAlarmsCount() == 1);

            member.kill();
            fill(disk.root().resolve("other"));
            member.start();
            member.awaitReady();

            assertThat(Keys.count(member, "large/")).isEqualTo(stored);
            assertThat(isFull(putLarge(member, "large/more"))).isTrue();
            Eventually.assertEventually(() ->
                    assertThat(member.logTail()).containsPattern("has .* MB available, and .* MB"));

            forgetAll(member);
            Space.defragment(member).orFail();
            disarm(member);

            putLarge(member, "large/more").orFail();
            assertThat(member.log()).noneMatch(line -> line.contains("ERROR"));
        }
    }

    @Test
    void aMinorityWithAFullDiskStepsAsideAndStopsNoWrites() throws IOException {
        try (DiskImage disk = smallDisk();
                Cluster cluster = Cluster.prepare(ClusterPlan.of(Program.LEME, 3), "one-full")) {
            Member full = cluster.member(0);
            full.setDirectory(disk.root().resolve("data"));
            Member other = cluster.member(1);
            cluster.startAll();
            var watch = full.client().open(WatchGrpc.getWatchMethod());
            watch.send(
                    WatchRequest.newBuilder()
                            .setCreateRequest(WatchCreateRequest.getDefaultInstance())
                            .build());
            var _ = watch.await(BOUND, 0, "the watch", WatchResponse::getCreated);

            Path filler = disk.root().resolve("other");
            leave(filler, 5 << 20);
            Eventually.assertEventually(
                    Promised.FAILOVER.multipliedBy(ELECTION_SECONDS),
                    () -> {
                        assertThat(health(full)).isEqualTo(ServingStatus.NOT_SERVING);
                        assertThat(full.status().orFail().getErrorsList())
                                .containsExactly("this member has stepped aside: the disk is full");
                        assertThat(full.leads()).isFalse();
                        assertThat(watch.end())
                                .isNotNull()
                                .returns(Status.Code.UNAVAILABLE, Status::getCode);
                        assertThat(
                                        full.client()
                                                .call(
                                                        KVGrpc.getRangeMethod(),
                                                        RangeRequest.getDefaultInstance()))
                                .isEqualTo(
                                        new CallOutcome.Failed<>(
                                                Status.Code.UNAVAILABLE,
                                                "there is no connection available"));
                    });
            for (int i = 0; i < 2; i++) {
                putLarge(other, "large/" + i).orFail();
            }
            assertThat(alarms(other).getAlarmsList()).isEmpty();

            Files.delete(filler);
            Eventually.assertEventually(
                    Promised.HEALTHY_AGAIN.multipliedBy(ELECTION_SECONDS),
                    () -> assertThat(health(full)).isEqualTo(ServingStatus.SERVING));
            assertThat(Keys.count(full, "large/")).isEqualTo(2);
        }
    }

    @Test
    void aDefragmentationThatDoesNotFitLeavesRoomForTheLog() throws IOException {
        try (DiskImage disk = smallDisk();
                RocksBackend state = RocksBackend.open(disk.root().resolve("state"))) {
            // Two overlapping files of 36 MB each, whose merged copy does not fit beside them.
            writeOverlappingFiles(state, 2, 360);
            long free = FreeSpace.of(disk.root()).freeBytes();

            assertThatThrownBy(state::compact).hasMessageContaining("database space exceeded");

            Batch deletion = state.newBatch();
            deletion.deleteRange(Table.PAST, Bytes.utf8("1"), Bytes.utf8("a"));
            state.write(deletion);
            state.flush();
            state.compact();
            assertThat(FreeSpace.of(disk.root()).freeBytes()).isGreaterThan(free + (60 << 20));
        }
    }

    @Test
    void aCompactionThatIsDueAtTheStartWaitsForRoom() throws IOException {
        try (DiskImage disk = smallDisk()) {
            Path directory = disk.root().resolve("state");
            Files.write(disk.root().resolve("other"), new byte[50 << 20]);
            // The twelfth file makes a compaction due, whose output of 36 MB does not fit.
            for (int files : new int[] {11, 1}) {
                try (RocksBackend state = RocksBackend.open(directory)) {
                    writeOverlappingFiles(state, files, 30);
                }
            }

            try (RocksBackend state = RocksBackend.open(directory)) {
                writeOverlappingFiles(state, 1, 1);
                // Waits for a compaction that has begun, and would report its failure.
                assertThatThrownBy(state::compact).hasMessageContaining("database space exceeded");
            }
        }
    }

    @Test
    void aDefragmentationDoesNotFillTheDiskWhileItsGuardIsDelayed() throws IOException {
        try (DiskImage disk = smallDisk()) {
            Path directory = disk.root().resolve("state");
            try (RocksBackend state = RocksBackend.open(directory)) {
                writeOverlappingFiles(state, 2, 100);
            }
            leave(disk.root().resolve("other"), 6 << 20);

            try (RocksBackend state = open(directory, FullDiskTest::delay)) {
                assertThatThrownBy(state::compact).hasMessageContaining("database space exceeded");
            }
        }
    }

    @Test
    void anAutomaticCompactionDoesNotFillTheDiskWhileItsGuardIsDelayed() throws Exception {
        try (DiskImage disk = smallDisk()) {
            Path directory = disk.root().resolve("state");
            Path other = disk.root().resolve("other");
            // RocksDB compacts at twelve files. The last one is written to a nearly full disk, so
            // that the compaction waits for the next start.
            try (RocksBackend state = RocksBackend.open(directory)) {
                writeOverlappingFiles(state, 11, 3000, 1 << 10);
                leave(other, 7 << 20);
                writeOverlappingFiles(state, 1, 3000, 1 << 10);
            }
            Files.delete(other);
            leave(other, 12 << 20);

            var freeAtChecks = new CopyOnWriteArrayList<Long>();
            Runnable measuredDelay =
                    () -> {
                        delay();
                        freeAtChecks.add(FreeSpace.of(directory).freeBytes());
                    };
            try (RocksBackend state = open(directory, measuredDelay)) {
                Eventually.eventually(
                        "the output of a compaction",
                        () -> freeAtChecks.stream().anyMatch(free -> free < 11 << 20));
                int checks = freeAtChecks.size();
                Eventually.eventually("two more checks", () -> freeAtChecks.size() >= checks + 2);
                assertThatCode(() -> writeOverlappingFiles(state, 1, 1)).doesNotThrowAnyException();
            }
        }
    }

    @Test
    void aDefragmentationWhoseSpaceIsTakenReportsAFullDisk() throws IOException {
        try (DiskImage disk = smallDisk()) {
            Path directory = disk.root().resolve("state");
            Path other = disk.root().resolve("other");
            try (RocksBackend state = RocksBackend.open(directory)) {
                writeOverlappingFiles(state, 2, 2400, 5 << 10);
            }
            leave(other, 20 << 20);

            // The guard is held after its first check, so that RocksDB keeps writing slowly.
            var checks = new Semaphore(1);
            try (RocksBackend state = open(directory, checks::acquireUninterruptibly)) {
                Eventually.eventually("the second check", checks::hasQueuedThreads);
                Files.delete(other);
                long free = FreeSpace.of(directory).freeBytes();
                var defragmentation = CompletableFuture.runAsync(state::compact);
                Eventually.eventually(
                        "the first output",
                        () -> FreeSpace.of(directory).freeBytes() < free - (1 << 20));
                leave(other, 13 << 20);
                checks.release(Integer.MAX_VALUE);

                assertThatThrownBy(defragmentation::join)
                        .hasMessageContaining("database space exceeded");
            }
        }
    }

    /// @param beforeCheck is run by the thread that checks the free space
    private static RocksBackend open(Path directory, Runnable beforeCheck) {
        Ticker ticker =
                () -> {
                    if (Thread.currentThread().getName().equals("compaction-guard")) {
                        beforeCheck.run();
                    }
                    return System.nanoTime();
                };
        return RocksBackend.open(directory, RocksLatencyMetrics.NONE, ticker);
    }

    /// Stands for a pause of the JVM, during which RocksDB writes on.
    private static void delay() {
        LockSupport.parkNanos(Duration.ofMillis(700).toNanos());
    }

    /// Each row has 100 KB.
    private static void writeOverlappingFiles(RocksBackend state, int files, int rowsEach) {
        writeOverlappingFiles(state, files, rowsEach, 100 << 10);
    }

    private static void writeOverlappingFiles(
            RocksBackend state, int files, int rowsEach, int rowBytes) {
        var random = new Random(1);
        for (int file = 0; file < files; file++) {
            Batch rows = state.newBatch();
            for (int i = 0; i < rowsEach; i++) {
                byte[] value = new byte[rowBytes];
                random.nextBytes(value);
                rows.put(Table.PAST, Bytes.utf8(i + "/" + file), Bytes.wrap(value));
            }
            state.write(rows);
            state.flush();
        }
    }

    private static ServingStatus health(Member member) {
        return member.client()
                .settle(HealthGrpc.getCheckMethod(), HealthCheckRequest.getDefaultInstance())
                .orFail()
                .getStatus();
    }

    /// Skips the calling test where images cannot be mounted.
    private DiskImage smallDisk() throws IOException {
        Programs.require("mkfs.ext4", "mount", "umount");
        assumeTrue(
                DiskImage.isAvailable(images),
                "disk images cannot be mounted without root and loop");
        return DiskImage.mount(images.resolve("mounted"), 128 << 20);
    }

    /// Fills the disk of `file` but for `freeBytes`.
    private static void leave(Path file, long freeBytes) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            byte[] block = new byte[64 << 10];
            for (long left = FreeSpace.of(file).freeBytes();
                    left > freeBytes;
                    left -= block.length) {
                out.write(block);
            }
        }
    }

    /// Takes the last block, as another program would.
    private static void fill(Path file) {
        try (OutputStream out = Files.newOutputStream(file)) {
            byte[] block = new byte[4096];
            while (true) {
                out.write(block);
            }
        } catch (IOException full) {
            assertThat(full).hasMessageContaining("No space left");
        }
    }
}
