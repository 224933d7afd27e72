package io.leme.store.conformance.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.leme.fixtures.Eventually;
import io.leme.store.archive.bucket.Bucket;
import io.leme.store.archive.bucket.Buckets;
import io.leme.store.archive.bucket.SeaweedServer;
import io.leme.store.archive.format.Catalog;
import io.leme.store.archive.format.Timeline;
import io.leme.store.conformance.process.Cluster;
import io.leme.store.conformance.process.ClusterPlan;
import io.leme.store.conformance.process.Member;
import io.leme.store.conformance.process.Program;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// Measures from outside how far the archive of three members is behind 1,000 writes a second: the
/// time from when the leader has applied an entry until a listing of the bucket shows it.
@Tag("process")
@EnabledIfSystemProperty(named = "leme.lag.seconds", matches = "\\d+")
final class ArchiveLagTest {
    private static final long WRITE_NANOS = 1_000_000;
    private static final long SAMPLE_NANOS = 50_000_000;
    private static final int VALUE_BYTES = 3000;
    private static final int MAX_IN_FLIGHT = 1000;
    private static final Duration WARM_UP =
            Duration.ofSeconds(Long.getLong("leme.lag.warmUpSeconds", 20));
    private static final Duration MEASURED =
            Duration.ofSeconds(Long.getLong("leme.lag.seconds", 0));

    private final AtomicLong written = new AtomicLong();
    private volatile boolean ended;

    @TempDir private Path directory;

    private record Sample(long nanos, long index) {}

    @Test
    void inAFolder() throws IOException {
        measure("folder", directory.toString());
    }

    @Test
    void inS3() throws IOException {
        try (var server = new SeaweedServer(directory)) {
            measure("s3", server.url("lag"));
        }
    }

    private void measure(String title, String url) throws IOException {
        var plan = ClusterPlan.of(Program.LEME, 3).withFlags("--archive-url=" + url);
        try (var cluster = Cluster.prepare(plan, "lag-" + title);
                Bucket bucket = Buckets.open(url, SeaweedServer.ENVIRONMENT);
                ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            List<String> env = new ArrayList<>(List.of("env"));
            SeaweedServer.ENVIRONMENT.forEach((name, value) -> env.add(name + "=" + value));
            cluster.members().forEach(member -> member.startUnder(env));
            cluster.startAll();
            var catalog = new Catalog(bucket);
            Eventually.assertEventually(
                    () -> assertThat(catalog.heads(catalog.timelines().getFirst())).isNotEmpty());
            clients.execute(() -> write(cluster.members()));
            try {
                lagsMillis(cluster.awaitLeader(), catalog, WARM_UP);
                long before = written.get();
                long began = System.nanoTime();
                List<Long> lags = lagsMillis(cluster.awaitLeader(), catalog, MEASURED);
                System.out.printf(
                        "%s: %.0f writes a second; lag: median %d ms, 99 %% %d ms, maximum %d ms%n",
                        title,
                        (written.get() - before) * 1e9 / (System.nanoTime() - began),
                        lags.get(lags.size() / 2),
                        lags.get(lags.size() * 99 / 100),
                        lags.getLast());
                assertThat(lags.getLast()).isLessThanOrEqualTo(2000);
            } finally {
                ended = true;
            }
        }
    }

    private void write(List<Member> members) {
        var random = new Random(1);
        var inFlight = new Semaphore(MAX_IN_FLIGHT);
        long began = System.nanoTime();
        for (int i = 0; !ended; i++) {
            byte[] half = new byte[VALUE_BYTES / 2];
            random.nextBytes(half);
            var put =
                    PutRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("key-" + i % 10_000))
                            .setValue(ByteString.copyFrom(Arrays.copyOf(half, VALUE_BYTES)))
                            .build();
            Member member = members.get(i % members.size());
            if (inFlight.tryAcquire()) {
                Thread.startVirtualThread(() -> {
                    if (member.client().call(KVGrpc.getPutMethod(), put).isGiven()) {
                        written.incrementAndGet();
                    }
                    inFlight.release();
                });
            }
            LockSupport.parkNanos(began + i * WRITE_NANOS - System.nanoTime());
        }
    }

    /// Sorted. Goes on after `length` until the last sample is archived.
    private static List<Long> lagsMillis(Member leader, Catalog catalog, Duration length)
            throws IOException {
        Timeline timeline = catalog.timelines().getFirst();
        Deque<Sample> waiting = new ArrayDeque<>();
        List<Long> lags = new ArrayList<>();
        var archived = new AtomicLong();
        long end = System.nanoTime() + length.toNanos();
        while (System.nanoTime() < end || !waiting.isEmpty()) {
            long now = System.nanoTime();
            assertThat(Duration.ofNanos(now - end)).isLessThan(Duration.ofMinutes(1));
            if (now < end) {
                waiting.add(new Sample(now, leader.status().orFail().getRaftAppliedIndex()));
            }
            catalog.segmentsAfter(
                    timeline,
                    archived.get(),
                    segment -> {
                        archived.set(segment.last());
                        return true;
                    });
            while (!waiting.isEmpty() && waiting.getFirst().index() <= archived.get()) {
                lags.add(Duration.ofNanos(System.nanoTime() - waiting.remove().nanos()).toMillis());
            }
            LockSupport.parkNanos(SAMPLE_NANOS);
        }
        return lags.stream().sorted().toList();
    }
}
