package io.leme.bench.verify.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.file.DurableFiles;
import io.leme.fixtures.SourceTree;
import io.leme.store.apply.Applier;
import io.leme.store.apply.ApplyObserver;
import io.leme.store.apply.StateRestore;
import io.leme.store.base.Bytes;
import io.leme.store.command.Command;
import io.leme.store.command.Envelope;
import io.leme.store.command.MetaChange.RaiseFormat;
import io.leme.store.command.Put;
import io.leme.store.command.codec.EnvelopeCodec;
import io.leme.store.config.MemberDirectory;
import io.leme.store.config.StoreSettings;
import io.leme.store.consensus.LogPosition;
import io.leme.store.ratis.RatisNode;
import io.leme.store.server.RatisSettingsFactory;
import io.leme.store.storage.Backend;
import io.leme.store.storage.StateFormat;
import io.leme.store.storage.files.StateDirectory;
import io.leme.store.storage.rocksdb.RocksBackend;
import io.leme.testbed.cluster.DataDirectory;
import io.leme.testbed.cluster.Link;
import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.LocalCluster.Network;
import io.leme.testbed.cluster.LocalClusterSettings;
import io.leme.testbed.cluster.LocalMember;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.LoadDriver;
import io.leme.testbed.load.Loads;
import io.leme.testbed.load.Measurement;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Polling;
import io.leme.wire.rpc.HashKVRequest;
import io.leme.wire.rpc.MaintenanceGrpc;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// A wiped member rejoins a large cluster under writes, over a slow link that falls silent once and
/// is reset once. The members run as the launcher starts them, and log to `target/rejoin`.
@Tag("cluster")
@EnabledIfSystemProperty(named = "leme.rejoin.megabytes", matches = "\\d+")
class RejoinTest {
    private static final long STATE_BYTES = Long.getLong("leme.rejoin.megabytes", 0) * 1_000_000;
    private static final long LINK_BYTES_PER_SECOND = 20_000_000;
    private static final int STORED_VALUE_BYTES = 30_000;
    private static final int WRITTEN_VALUE_BYTES = 1000;
    private static final Duration PATIENCE =
            Duration.ofMinutes(5).plusSeconds(STATE_BYTES / LINK_BYTES_PER_SECOND);
    private static final int WIPED = 2;

    private final Path logs = Path.of("target", "rejoin").toAbsolutePath();
    private final Path data = logs.resolve("data");
    private final Link down = new Link();
    private final Link up = new Link();
    private LocalCluster cluster;
    private final long beganNanos = System.nanoTime();

    @BeforeEach
    void startFilledMembers() throws Exception {
        DurableFiles.deleteTree(logs);
        var program = ServerProgram.lemeOf(SourceTree.path("leme"), List.of());
        cluster =
                LocalCluster.found(
                        LocalClusterSettings.plain(program, 3, Network.FAULTY),
                        logs,
                        "m",
                        this::startFilled);
    }

    private void startFilled(LocalCluster prepared) throws IOException, InterruptedException {
        cluster = prepared;
        for (LocalMember other : cluster.others(member(WIPED))) {
            cluster.setLink(other, member(WIPED), down);
            cluster.setLink(member(WIPED), other, up);
        }
        List.of(down, up).forEach(link -> link.setBytesPerSecond(LINK_BYTES_PER_SECOND));
        restoreAll(fill());
        report("filled %d MB".formatted(DataDirectory.bytes(directory(0)) / 1_000_000));
        cluster.crashAndRestart();
    }

    @AfterEach
    void stop() {
        cluster.close();
        cluster.members().forEach(member -> DurableFiles.deleteTree(member.dataDirectory()));
        DurableFiles.deleteTree(data);
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void aWipedMemberRejoinsWithOneCopy() throws Exception {
        member(WIPED).process().close();
        DurableFiles.deleteTree(directory(WIPED));
        var keys = KeyGenerator.withDifferentValues("hot/", 10_000, WRITTEN_VALUE_BYTES);
        Measurement writes;
        try (var others = Connections.open(cluster.target(), WIPED);
                var load =
                        LoadDriver.start(
                                others.skippingDisconnected(Loads.put(others, keys)),
                                new Pace.OpenLoop(500, 2000))) {
            LocalMember wiped = member(WIPED);
            wiped.setProgram(wiped.program().with("--initial-cluster-state=existing"));
            wiped.start();
            cutTwice();
            awaitLine(WIPED, "this member is refilled");
            writes = load.stop();
        }
        report(
                "rejoined in %.0f s under %.0f writes a second, of which %d failed"
                        .formatted(
                                writes.seconds(),
                                writes.operations() / writes.seconds(),
                                writes.failures()));

        List<Integer> hashes = hashes();
        report("hashes " + hashes);
        assertThat(hashes).containsOnly(hashes.getFirst());
        assertThat(Files.readString(log(WIPED))).containsOnlyOnce("continuing from a checkpoint");
        // A small value is in the state up to three times.
        long written = 3 * (writes.operations() + writes.failures()) * WRITTEN_VALUE_BYTES;
        assertThat(down.passedBytes() - written)
                .as("bytes of a copy that resumes")
                .isLessThan(STATE_BYTES * 11 / 10);
    }

    private void cutTwice() throws Exception {
        await("a third is copied", () -> down.passedBytes() > STATE_BYTES / 3);
        long failures = countLines(WIPED, "fetching a checkpoint failed");
        List.of(down, up).forEach(Link::cut);
        await(
                "the silence is noticed",
                () -> countLines(WIPED, "fetching a checkpoint failed") > failures);
        List.of(down, up).forEach(Link::heal);
        await("two thirds are copied", () -> down.passedBytes() > STATE_BYTES * 2 / 3);
        cluster.members().forEach(member -> member.peerProxy().closeConnections());
    }

    /// Without a cluster, which would write each value six times.
    private Path fill() {
        Path root = data.resolve("source");
        var keys =
                KeyGenerator.withDifferentValues(
                        "cold/", (int) (STATE_BYTES / STORED_VALUE_BYTES), STORED_VALUE_BYTES);
        try (var state = new Applier(root, RocksBackend::open, ApplyObserver.NONE)) {
            apply(state, new RaiseFormat(StateFormat.SEPARATE_VALUES, List.of()));
            for (int i = 0; i < keys.count(); i++) {
                Bytes key = Bytes.wrap(keys.at(i).toByteArray());
                apply(
                        state,
                        new Put(
                                key,
                                Bytes.wrap(keys.value(i).toByteArray()),
                                0,
                                false,
                                false,
                                false));
            }
        }
        return new StateDirectory(root).current();
    }

    private static void apply(Applier state, Command command) {
        long index = state.applied().index() + 1;
        byte[] entry = EnvelopeCodec.encode(new Envelope(1, index, List.of(command)));
        state.apply(new LogPosition(1, index), ByteBuffer.wrap(entry));
    }

    /// By hard links, and without the passes over all values that `snapshot restore` makes.
    private void restoreAll(Path source) throws IOException {
        try (Backend state = RocksBackend.open(source)) {
            StateRestore.DEFAULT.run(state);
            for (int member = 0; member < cluster.size(); member++) {
                Path home = directory(member);
                var start =
                        (StoreSettings.Request.Start) StoreSettings.parse(flags(member), Map.of());
                state.checkpoint(
                        new StateDirectory(Files.createDirectories(home.resolve("state")))
                                .current());
                RatisNode.createEmpty(
                        RatisSettingsFactory.of(start.settings(), home.resolve("raft")));
                MemberDirectory.mark(home, start.settings());
            }
        }
        DurableFiles.deleteTree(source);
    }

    private LocalMember member(int number) {
        return cluster.members().get(number);
    }

    private List<String> flags(int member) {
        var flags = new ArrayList<>(cluster.identityFlags(member(member)));
        flags.addAll(member(member).address().listenerFlags());
        return flags;
    }

    /// Each member first reads linearizably, so that it has the revision of the first.
    private List<Integer> hashes() throws Exception {
        long revision = member(0).read(false).orFail().getHeader().getRevision();
        var request = HashKVRequest.newBuilder().setRevision(revision).build();
        for (LocalMember member : cluster.members()) {
            await(member + " serves", () -> member.read(false).isAnswered());
        }
        return cluster.members().parallelStream()
                .map(member -> member.call(MaintenanceGrpc.getHashKVMethod(), request, PATIENCE))
                .map(outcome -> outcome.orFail().getHash())
                .toList();
    }

    private void awaitLine(int member, String text) throws Exception {
        await(member(member) + ": " + text, () -> countLines(member, text) > 0);
    }

    private long countLines(int member, String text) throws IOException {
        assertThat(cluster.members())
                .as("members, which log to %s", logs)
                .allMatch(LocalMember::isAlive);
        return Files.readAllLines(log(member)).stream().filter(line -> line.contains(text)).count();
    }

    private void await(String what, Polling.Condition<IOException> condition) throws Exception {
        assertThat(Polling.until(PATIENCE, condition)).as(what).isTrue();
        report(what);
    }

    /// Also to a file, because the output of a test that passes is not shown.
    private void report(String what) throws IOException {
        String line =
                "%4.0f s, %5d MB over the link: %s%n"
                        .formatted(
                                (System.nanoTime() - beganNanos) / 1e9,
                                down.passedBytes() / 1_000_000,
                                what);
        System.out.print(line);
        Files.writeString(
                logs.resolve("report.txt"),
                line,
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    private Path directory(int member) {
        return member(member).dataDirectory();
    }

    private Path log(int member) {
        return member(member).process().log();
    }
}
