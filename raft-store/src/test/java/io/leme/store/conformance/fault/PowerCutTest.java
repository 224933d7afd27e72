package io.leme.store.conformance.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.config.ClusterSettings.MemberAddress;
import io.leme.store.config.MemberDirectory;
import io.leme.store.conformance.disk.DiskImage;
import io.leme.store.conformance.disk.DiskImage.Format;
import io.leme.store.conformance.disk.Votes;
import io.leme.store.conformance.process.Cluster;
import io.leme.store.conformance.process.ClusterPlan;
import io.leme.store.conformance.process.Member;
import io.leme.store.conformance.process.Program;
import io.leme.store.server.ResourceStack;
import io.leme.testing.Eventually;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The disks of three members lose their power, and the members start with what is left on them.
/// Each member has another kind of file system.
///
/// - `leme.conformance.power.cuts`: the number of cuts at random moments; 0 unless given
/// - `leme.conformance.power.seed`: 1 unless given
@Tag("process")
@Timeout(value = 2, unit = TimeUnit.HOURS)
class PowerCutTest {
    private static final Duration BOUND = Duration.ofMinutes(2);

    /// Flushes, purges and checkpoints happen every few writes.
    private static final ClusterPlan PLAN =
            ClusterPlan.of(Program.LEME, 3)
                    .withFlags(
                            "--snapshot-count=40",
                            "--snapshot-catchup-entries=10",
                            "--heartbeat-interval=100",
                            "--election-timeout=1000");

    private final long seed = Long.getLong("leme.conformance.power.seed", 1);
    private final SplittableRandom random = new SplittableRandom(seed);
    private final ResourceStack resources = new ResourceStack();
    private final Map<Member, DiskImage> disks = new LinkedHashMap<>();
    private final Map<Moment, Integer> cuts = new EnumMap<>(Moment.class);
    private final List<Member> members = new ArrayList<>();
    private int images;

    private enum Moment {
        /// All members, while they write.
        LOAD,
        /// The leader, after which the others go on, and its log is truncated or replaced.
        LEADER,
        /// All members, while they recover, elect a leader or catch up.
        START,
        /// One member, when it has answered a request for its vote.
        VOTE
    }

    @AfterEach
    void unmount() {
        resources.close();
    }

    @Test
    void acknowledgedWritesAndVotesAreOnDisk() throws IOException {
        int more = Integer.getInteger("leme.conformance.power.cuts", 0);
        Cluster.expectStarts(8 + 2 * more);
        prepareMembers();
        Clients clients = resources.add("clients", Clients.start(members, 6, 2, seed));
        // In this order, because a member that has never met another one withholds its vote.
        cutAt(Moment.LOAD, clients);
        cutAt(Moment.VOTE, clients);
        for (int left = more; left > 0; left--) {
            cutAt(Moment.values()[random.nextInt(Moment.values().length)], clients);
        }

        serve(clients);
        List<Operation> operations = clients.stop();
        StoreHistory.read(leader()).verify(operations);
        Members.assertSame(members);
        int votes = members.stream().mapToInt(member -> Votes.of(member).size()).sum();
        assertThat(votes).as("votes in the logs").isGreaterThanOrEqualTo(5);
        System.out.printf(
                "seed %d: cuts %s, %d images, %d acknowledged writes, %d votes%n",
                seed, cuts, images, clients.acknowledged(), votes);
    }

    private void prepareMembers() throws IOException {
        Cluster places = resources.add("places", Cluster.prepare(PLAN, "power-cut"));
        for (Format format : Format.values()) {
            DiskImage disk = resources.add("disk", DiskImage.create(format, 320));
            var settings =
                    places.member(members.size())
                            .settings()
                            .withDirectory(disk.root().resolve("var/lib/store"))
                            .withVirtualMachine(List.of(Votes.LOGGED));
            Member member = resources.add("member", new Member(Program.LEME, settings));
            members.add(member);
            disks.put(member, disk);
        }
    }

    private void cutAt(Moment moment, Clients clients) {
        cuts.merge(moment, 1, Integer::sum);
        switch (moment) {
            case LOAD -> {
                serve(clients);
                cut(members);
            }
            case LEADER -> {
                serve(clients);
                cut(List.of(leader()));
                clients.awaitWrites(random.nextInt(1, 200));
            }
            case START -> {
                startAll();
                // Not a wait for something: this chooses the moment.
                LockSupport.parkNanos(random.nextLong(Duration.ofSeconds(5).toNanos()));
                cut(members);
            }
            case VOTE -> cutAfterVote();
        }
    }

    /// The others are down, so that the member stays in the term of its vote.
    private void cutAfterVote() {
        cut(members.stream().filter(Member::running).toList());
        long term =
                members.stream()
                        .flatMap(member -> Votes.of(member).keySet().stream())
                        .reduce(0L, Math::max);
        Member voter = members.get(random.nextInt(members.size()));
        voter.start();
        List<Long> candidates = othersThan(voter);

        assertThat(Votes.request(voter, candidates.getFirst(), term + 10)).isTrue();
        cut(List.of(voter));
        voter.start();

        assertThat(Votes.request(voter, candidates.getLast(), term + 10))
                .as("a second vote in term %d", term + 10)
                .isFalse();
    }

    private static List<Long> othersThan(Member member) {
        MemberDirectory.Owner self =
                Eventually.poll(
                        BOUND,
                        member::logTail,
                        () -> MemberDirectory.owner(member.settings().directory()));
        return self.founders().stream()
                .map(MemberAddress::id)
                .filter(id -> id != self.memberId())
                .toList();
    }

    /// The disks fail first, so that a cut can fall into a sync.
    private void cut(List<Member> some) {
        some.forEach(member -> assertThat(member.running()).as(member::logTail).isTrue());
        some.stream().map(disks::get).forEach(DiskImage::cutPower);
        some.forEach(Member::killIfRunning);
        some.stream().map(disks::get).forEach(DiskImage::restorePower);
        images += some.size();
    }

    private void serve(Clients clients) {
        startAll();
        members.forEach(Member::awaitReady);
        clients.awaitWrites(random.nextInt(1, 200));
    }

    private void startAll() {
        members.stream().filter(member -> !member.running()).forEach(Member::start);
    }

    private Member leader() {
        return Eventually.poll(
                BOUND, () -> "a leader", () -> members.stream().filter(Member::leads).findAny());
    }
}
