package io.leme.launcher.process.story;

import static io.leme.fixtures.Eventually.assertEventually;
import static io.leme.fixtures.Eventually.eventually;
import static io.leme.fixtures.Eventually.poll;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.LemeClient;
import io.leme.client.error.StoreException;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.RangeOptions;
import io.leme.client.maintenance.MemberStatus;
import io.leme.common.lifecycle.Closer;
import io.leme.fixtures.Promised;
import io.leme.fixtures.ServerJvm;
import io.leme.launcher.cli.TestStore;
import io.leme.launcher.process.LinkedRelease;
import io.leme.launcher.process.LoggedProcess;
import io.leme.testbed.cluster.ServerPorts;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Three members, whose leader is killed while clients write. It is a process of `leme store`; the
/// others run in this JVM, because most of the time goes to loading classes.
@Tag("story")
class FailoverStoryTest {

    private static final int WRITERS = 4;

    /// More than can be under way at the kill, so that a new leader acknowledges most of them.
    private static final int WRITES_PER_LEADER = 50;

    private static final String PREFIX = "writes/";

    private final List<String> urls = List.of(freeUrl(), freeUrl(), freeUrl());
    private final List<String> peers = List.of(freeUrl(), freeUrl(), freeUrl());
    private final Closer closer = new Closer();
    private final Set<Write> acknowledged = ConcurrentHashMap.newKeySet();
    private final AtomicInteger sent = new AtomicInteger();
    private volatile boolean writing = true;

    private record Write(ByteSequence key, ByteSequence value, long revision) {}

    @AfterEach
    void stop() {
        writing = false;
        closer.close();
    }

    @Test
    void threeMembersLoseTheirLeaderAndNoAcknowledgedWrite(@TempDir Path folder) throws Exception {
        LoggedProcess doomed = start(folder);
        LemeClient client = clientOf(urls);
        LemeClient first = clientOf(urls.subList(0, 1));
        var _ = makeLeader(first, client);
        List<CompletableFuture<Void>> writers =
                Stream.generate(() ->
                                CompletableFuture.runAsync(
                                        () -> write(client), Thread::startVirtualThread))
                        .limit(WRITERS)
                        .toList();
        awaitMoreWrites(writers);

        // A busy machine may have had an election meanwhile.
        long term = makeLeader(first, client);
        doomed.kill();
        int underWay = acknowledged.size() + WRITERS;
        eventually(Promised.FAILOVER, "writes go on", () -> acknowledged.size() > underWay);
        awaitMoreWrites(writers);
        writing = false;
        writers.forEach(CompletableFuture::join);

        for (String url : urls.subList(1, urls.size())) {
            LemeClient survivor = clientOf(List.of(url));
            assertThat(stored(survivor)).containsAll(acknowledged);
            assertThat(status(survivor).raft().term()).isGreaterThan(term);
        }
    }

    /// Each attempt has a new key, because a write that was not acknowledged may still take effect.
    private void write(LemeClient client) {
        Supplier<Write> put =
                () -> {
                    int number = sent.incrementAndGet();
                    var key = ByteSequence.utf8(PREFIX + number);
                    var value = ByteSequence.utf8("value " + number);
                    return new Write(key, value, client.kv().put(key, value).revision());
                };
        while (writing) {
            acknowledged.add(whenAvailable(put));
        }
    }

    private void awaitMoreWrites(List<CompletableFuture<Void>> writers) {
        int wanted = acknowledged.size() + WRITES_PER_LEADER;
        eventually(() -> {
            // Throws the failure of a writer.
            writers.forEach(writer -> writer.getNow(null));
            return acknowledged.size() >= wanted;
        });
    }

    /// @return the term in which the member leads
    private static long makeLeader(LemeClient member, LemeClient all) {
        MemberStatus status = status(member);
        long id = status.identity().memberId();
        while (!status.isLeader()) {
            assertEventually(() -> all.cluster().moveLeader(id));
            status = status(member);
        }
        return status.raft().term();
    }

    private static MemberStatus status(LemeClient member) {
        return whenAvailable(
                () -> member.maintenance().status(member.maintenance().endpoints().getFirst()));
    }

    private static List<Write> stored(LemeClient member) {
        var keys = KeyRange.prefix(ByteSequence.utf8(PREFIX));
        return whenAvailable(() -> member.kv().range(keys, RangeOptions.standard())).kvs().stream()
                .map(kv -> new Write(kv.key(), kv.value(), kv.modRevision()))
                .toList();
    }

    private static <T> T whenAvailable(Supplier<T> call) {
        return poll(() -> "the store answers", () -> unlessUnavailable(call));
    }

    /// Empty after the failures that an election causes, which a busy machine may have at any time.
    private static <T> Optional<T> unlessUnavailable(Supplier<T> call) {
        try {
            return Optional.of(call.get());
        } catch (StoreException failure) {
            return switch (failure.family()) {
                case NOT_NOW, UNKNOWN_OUTCOME -> Optional.empty();
                case REJECTED, BROKEN -> throw failure;
            };
        }
    }

    /// @return the process of the first member
    private LoggedProcess start(Path folder) throws Exception {
        Path release = LinkedRelease.make(folder.resolve("release"));
        var command = new ProcessBuilder(release.resolve("bin/leme").toString(), "store");
        command.command().addAll(flags(0, folder));
        command.environment().keySet().retainAll(List.of("PATH", "LANG", "LC_ALL"));
        command.environment().put("LEME_JAVA_OPTS", String.join(" ", ServerJvm.OPTIONS));
        LoggedProcess first = closer.add(new LoggedProcess(command, folder));
        for (int member = 1; member < urls.size(); member++) {
            closer.add(TestStore.startMember(flags(member, folder)));
        }
        first.awaitLog("ready to serve client requests");
        return first;
    }

    private List<String> flags(int member, Path folder) {
        return List.of(
                "--name=m" + member,
                "--data-dir=" + folder.resolve("m" + member),
                "--listen-client-urls=" + urls.get(member),
                "--advertise-client-urls=" + urls.get(member),
                "--listen-peer-urls=" + peers.get(member),
                "--initial-advertise-peer-urls=" + peers.get(member),
                "--initial-cluster=m0=%s,m1=%s,m2=%s".formatted(peers.toArray()));
    }

    private LemeClient clientOf(List<String> members) {
        return closer.add(LemeClient.builder().endpoints(members.toArray(String[]::new)).build());
    }

    private static String freeUrl() {
        return "http://127.0.0.1:" + ServerPorts.next();
    }
}
