package io.leme.store;

import static io.leme.fixtures.Eventually.assertEventually;
import static io.leme.store.ratis.Cluster.eventually;
import static io.leme.store.ratis.Cluster.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.file.DurableFiles;
import io.leme.store.apply.Applier;
import io.leme.store.auth.SimpleTokenProvider;
import io.leme.store.base.Bytes;
import io.leme.store.base.Ticker;
import io.leme.store.command.Envelope;
import io.leme.store.command.Put;
import io.leme.store.command.codec.EnvelopeCodec;
import io.leme.store.consensus.EntryLog.Outcome;
import io.leme.store.ratis.RatisNode;
import io.leme.store.ratis.config.RatisSettings;
import io.leme.store.ratis.config.RatisSettings.Address;
import io.leme.store.ratis.config.RatisSettings.Member;
import io.leme.store.ratis.config.RatisSettings.Retention;
import io.leme.store.ratis.config.RatisSettings.Timing;
import io.leme.store.ratis.config.RatisSettingsFixture;
import io.leme.store.server.ApplyEventDispatcher;
import io.leme.store.storage.rocksdb.RocksBackend;
import io.leme.testbed.cluster.ServerPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The real state on the real log: a member that was away for longer than the log reaches back.
@Tag("cluster")
class RocksCheckpointTest {
    private static final Retention SHORT = new Retention(50, 20, 8 << 10);

    @TempDir Path directory;
    private final List<String> halts = new CopyOnWriteArrayList<>();
    private final List<Running> members = new ArrayList<>();
    private List<Integer> ports = List.of();

    private record Running(int member, Applier state, RatisNode log) {
        private void close() {
            try {
                log.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            state.close();
        }
    }

    @BeforeEach
    void threeMembersRun() {
        ports = ServerPorts.next(3);
        IntStream.range(0, 3).forEach(member -> members.add(start(member)));
    }

    @AfterEach
    void allIsClosed() {
        members.parallelStream().forEach(Running::close);
    }

    @Test
    void itCatchesUpAndEndsWithTheSameState() throws IOException {
        put(10);
        Running away = leader().member() == 2 ? members.get(1) : members.get(2);
        members.remove(away);
        away.close();
        put(300);

        eventually(
                "the log is purged",
                () -> members.stream().noneMatch(each -> reachesBack(each.member())));
        DurableFiles.deleteTree(directory.resolve("member" + away.member()));
        Running back = start(away.member());
        members.add(back);
        put(10);

        // The installation of the checkpoint cancels a hash that is being computed.
        assertEventually(() -> {
            assertThat(members.stream().map(each -> each.state().stateHash()).distinct())
                    .hasSize(1);
            assertThat(back.state().applied()).isEqualTo(leader().state().applied());
        });
        assertThat(halts).isEmpty();
    }

    private Running start(int member) {
        Path home = directory.resolve("member" + member);
        try {
            Files.createDirectories(home);
            Applier state =
                    new Applier(
                            home.resolve("state"),
                            RocksBackend::open,
                            new ApplyEventDispatcher(
                                    new SimpleTokenProvider(Ticker.SYSTEM, Duration.ofMinutes(5))));
            RatisSettings settings =
                    new RatisSettingsFixture(
                                    home.resolve("raft"),
                                    member,
                                    77,
                                    IntStream.range(0, 3)
                                            .mapToObj(other -> new Member(other, address(other)))
                                            .toList(),
                                    address(member),
                                    new Timing(100, 2_000),
                                    Optional.empty())
                            .settings();
            RatisNode log =
                    RatisNode.open(
                            settings,
                            state,
                            (reason, cause) -> halts.add(reason + ": " + cause),
                            SHORT,
                            Ticker.SYSTEM,
                            Ticker.SYSTEM);
            log.voter().neverRan();
            return new Running(member, state, log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Address address(int member) {
        return new Address("127.0.0.1", ports.get(member));
    }

    private Running leader() {
        eventually(
                "a leader",
                () -> members.stream().anyMatch(member -> member.log().leadership().isLeader()));
        return members.stream()
                .filter(member -> member.log().leadership().isLeader())
                .findAny()
                .orElseGet(this::leader);
    }

    private void put(int entries) {
        for (int i = 0; i < entries; i++) {
            Put put =
                    new Put(
                            Bytes.utf8("key" + i),
                            Bytes.utf8("x".repeat(100)),
                            0,
                            false,
                            false,
                            false);
            byte[] entry = EnvelopeCodec.encode(new Envelope(1, i, List.of(put)));
            // The leader may change, and a second put does no harm.
            eventually(
                    "it is committed",
                    () ->
                            get(leader().log().entryLog().submit(entry))
                                    instanceof Outcome.Committed);
        }
    }

    /// Whether the log of a member still has its first entries.
    private boolean reachesBack(int member) {
        try (Stream<Path> files = Files.walk(directory.resolve("member" + member))) {
            return files.map(file -> file.getFileName().toString())
                    .anyMatch(name -> name.startsWith("log_0-") || name.endsWith("_0"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
