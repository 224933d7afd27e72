package io.leme.store.lives;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.apply.MemberRecord;
import io.leme.store.apply.MemberRegistry;
import io.leme.store.consensus.EntryLog.Outcome;
import io.leme.store.consensus.Membership;
import io.leme.store.consensus.PeerEndpoint;
import io.leme.store.error.StoreError;
import io.leme.store.ratis.Cluster;
import io.leme.store.ratis.RatisNode;
import io.leme.store.service.cluster.Members;
import io.leme.store.service.cluster.RaftMembershipReconciler;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A cluster with `--odd-voters` grows from one member to five and shrinks to one, and a random
/// member is killed at a random step of each change. The logs and reconcilers are real, and the
/// registry is the test's. Runs `leme.lives` seeds from `leme.seed` on.
@Tag("cluster")
class ChangingMembersTest {
    private static final int SIZE = 5;

    private final Map<Integer, RaftMembershipReconciler> running = new HashMap<>();
    private final List<Integer> members = new ArrayList<>(List.of(1));
    private final Set<Long> removed = new HashSet<>();
    private final List<String> acknowledged = new ArrayList<>();
    private volatile MemberRegistry registry = MemberRegistry.EMPTY;
    private Cluster cluster;
    private SplittableRandom random;

    static LongStream seeds() {
        long first = Long.getLong("leme.seed", 0);
        return LongStream.range(first, first + Integer.getInteger("leme.lives", 1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aKillLosesNoWriteAndNoQuorumOfThreeOrMore(long seed, @TempDir Path directory) {
        random = new SplittableRandom(seed);
        try (var started = Cluster.startWithNewcomers(directory, 1, SIZE)) {
            cluster = started;
            cluster.members().forEach(this::reconcile);
            while (members.size() < SIZE) {
                members.add(members.size() + 1);
                int victim = anyMember();
                changeAndKill(victim, victim != 1 || members.size() > 3);
            }
            while (members.size() > 1) {
                int victim = anyMember();
                int leaving = anyMember();
                members.removeIf(id -> id == leaving);
                removed.add((long) leaving);
                changeAndKill(victim, members.size() >= 3);
                kill(leaving);
            }
        }
    }

    private void changeAndKill(int victim, boolean keepsQuorum) {
        long step = lastConfiguration() + random.nextInt(4);
        registry = new MemberRegistry(members.stream().map(this::record).toList(), removed);
        runUntil("the step", () -> lastConfiguration() >= step || isSettled());
        kill(victim);
        if (keepsQuorum) {
            write();
        }
        cluster.start(victim);
        reconcile(victim);
        runUntil("odd voters of " + members + " after a kill of " + victim, this::isSettled);
        write();
        runUntil("all have all writes", () -> members.stream().allMatch(this::hasAllWrites));
    }

    private void write() {
        String line = "write " + acknowledged.size();
        runUntil(
                line,
                () ->
                        leaders().stream()
                                .anyMatch(leader -> {
                                    var outcome = leader.submit(line);
                                    runUntil("an answer to " + line, outcome::isDone);
                                    return outcome.join() instanceof Outcome.Committed;
                                }));
        acknowledged.add(line);
    }

    private boolean hasAllWrites(int member) {
        return cluster.node(member).state().lines().containsAll(acknowledged);
    }

    private boolean isSettled() {
        List<Long> wanted = members.stream().map(Integer::longValue).toList();
        return leaders().stream()
                .anyMatch(leader -> {
                    Membership log = leader.log().membership();
                    return log.current().stream()
                                    .map(Membership.Peer::id)
                                    .sorted()
                                    .toList()
                                    .equals(wanted)
                            && !log.mayLackVote(leader.member())
                            && log.voters().size() == wanted.size() - (wanted.size() + 1) % 2;
                });
    }

    private List<Cluster.Node> leaders() {
        return running.keySet().stream().map(cluster::node).filter(Cluster.Node::leads).toList();
    }

    private long lastConfiguration() {
        return running.keySet().stream()
                .mapToLong(id -> cluster.node(id).division().getRaftConf().getLogEntryIndex())
                .max()
                .orElseThrow();
    }

    private void runUntil(String what, BooleanSupplier condition) {
        cluster.passTimeUntil(
                what,
                () -> {
                    running.values().forEach(RaftMembershipReconciler::run);
                    return condition.getAsBoolean();
                });
    }

    /// Cuts the member off first, so that it hands nothing over.
    private void kill(int member) {
        cluster.isolate(member);
        assertThat(cluster.node(member).halts()).isEmpty();
        running.remove(member);
        cluster.stop(member);
        cluster.reconnect(member);
    }

    private void reconcile(int id) {
        RatisNode node = cluster.node(id).log();
        Membership log = node.membership();
        for (int other : cluster.others(id)) {
            Membership.Peer relay = cluster.peer(id, other, false);
            log.setAddress(other, new PeerEndpoint(relay.host(), relay.port(), false));
        }
        var known =
                new Members(
                        new Members.Settings(1, List.of(), true, 1, true, _ -> 0),
                        () -> registry,
                        node.readIndex(),
                        () -> _ -> StoreError.STOPPED.failedFuture(),
                        node.leadership(),
                        node.peerCalls(),
                        log);
        running.put(
                id,
                new RaftMembershipReconciler(
                        known, () -> registry, log, node.leadership(), _ -> {}));
    }

    private MemberRecord record(int id) {
        return new MemberRecord(
                id, "m" + id, List.of("http://127.0.0.1:" + cluster.port(id)), List.of());
    }

    private int anyMember() {
        return members.get(random.nextInt(members.size()));
    }
}
