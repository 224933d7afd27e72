package io.leme.store.ratis.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.consensus.Health.DiskSpace;
import io.leme.store.consensus.Health.Part;
import io.leme.store.consensus.Health.Verdict;
import io.leme.store.ratis.health.SimulatedMembers.Member;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// A round is half a second, and member 0 leads.
class HealthJudgeTest {
    private static final int SEEDS = 12;
    private static final int FOUR_SECONDS = 8;

    private SimulatedMembers members = new SimulatedMembers(3, 1);

    enum Fault {
        SLOW_SYNC(Part.LOG),
        HUNG_SYNC(Part.LOG),
        HUNG_APPLY(Part.APPLY),
        HUNG_READ(Part.READS),
        FAILED_READ(Part.READS),
        FULL_DISK(Part.SPACE),
        DAMAGE(Part.FILES),
        BLOCKED_IN(Part.NETWORK),
        BLOCKED_OUT(Part.NETWORK);

        final Part part;

        Fault(Part part) {
            this.part = part;
        }
    }

    @ParameterizedTest
    @EnumSource
    void onlyTheOutlierStepsAsideAndReturnsWhenItsFaultEnds(Fault fault) {
        for (int seed = 0; seed < SEEDS; seed++) {
            members = new SimulatedMembers(seed % 2 == 0 ? 3 : 5, seed);
            Member sick = members.get(seed % 3);
            begin(fault, sick);
            members.run(FOUR_SECONDS);
            assertThat(members.aside()).as("seed %d", seed).containsExactly(sick.id);
            assertThat(sick.verdict.sick()).contains(fault.part);
            assertThat(sick.verdict.successors()).hasSize(members.all.size() - 1);

            members.all.forEach(each -> each.idle = true);
            members.run(30);
            assertThat(members.aside()).as("seed %d", seed).containsExactly(sick.id);

            endFaults();
            members.run(HealthJudge.RECOVERY_ROUNDS + FOUR_SECONDS);
            assertThat(members.all)
                    .noneMatch(each -> each.verdict.sick().isPresent() || each.probes);
            assertThat(members.timesAside()).as("seed %d", seed).isOne();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SLOW_SYNC", "HUNG_SYNC", "HUNG_APPLY", "HUNG_READ", "BLOCKED_IN"})
    void nobodyStepsAsideForAFaultThatAllShare(Fault fault) {
        for (int seed = 0; seed < SEEDS; seed++) {
            members = new SimulatedMembers(3, seed);
            for (Member each : members.all) {
                begin(fault, each);
                members.run(seed % 2);
            }
            members.run(30);
            endFaults();
            for (int round = 0; round < 30; round++) {
                members.run(1);
                assertThat(members.get(0).verdict.successors()).as("seed %d", seed).isEmpty();
            }
            assertThat(members.timesAside()).as("seed %d", seed).isZero();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aSickMemberServesAgainWhenTheOthersLoseTheirQuorum(Fault fault) {
        begin(fault, members.get(1));
        members.run(FOUR_SECONDS);
        assertThat(members.get(1).verdict.othersHaveRoom()).isTrue();

        members.isolate(2);
        members.run(FOUR_SECONDS);
        assertThat(members.aside()).isEmpty();
        members.run(FOUR_SECONDS);
        assertThat(members.get(1).verdict.othersHaveRoom()).isFalse();
    }

    @Test
    void randomFaultsNeverKeepAMajorityAside() {
        for (int seed = 0; seed < 5 * SEEDS; seed++) {
            var random = new SplittableRandom(seed);
            int size = seed % 2 == 0 ? 3 : 5;
            members = new SimulatedMembers(size, seed);
            for (int faults = 0; faults < size; faults++) {
                begin(
                        Fault.values()[random.nextInt(Fault.values().length)],
                        members.get(random.nextInt(size)));
                members.run(random.nextInt(12));
            }
            members.run(2 * FOUR_SECONDS);
            assertThat(2 * members.aside().size()).as("seed %d", seed).isLessThan(size);
        }
    }

    @Test
    void shortStallsAndARotatingDiskAreNoSickness() {
        members.get(1).syncMillis = 15;
        for (int i = 0; i < 20; i++) {
            members.get(0).stalled = Set.of(Part.LOG, Part.APPLY, Part.READS, Part.RAFT);
            members.run(HealthJudge.SYMPTOM_ROUNDS - 1);
            members.get(0).stalled = Set.of();
            members.run(1);
        }
        assertThat(members.timesAside()).isZero();
    }

    @Test
    void aLackOfProcessorsIsNoSickness() {
        members.get(0).schedulingMillis = 40;
        members.get(0).syncMillis = 120;
        members.get(0).stalled = Set.of(Part.APPLY);
        members.run(20);
        assertThat(members.timesAside()).isZero();
    }

    @Test
    void aDiskAtTheLimitDoesNotComeAndGo() {
        members.get(0).syncMillis = 28;
        members.run(1_000);
        assertThat(members.timesAside()).isOne();
    }

    @Test
    void aRecurringFaultKeepsAMemberAsideForLonger() {
        for (int round = 0; round < 600; round++) {
            members.get(1).readsFail = !members.get(1).verdict.aside();
            members.run(1);
        }
        assertThat(members.timesAside()).as("after 5, 10, 20, 40 and then 60 s").isEqualTo(8);
    }

    @Test
    void aMemberReturnsOnlyWhenItHasCaughtUp() {
        begin(Fault.HUNG_APPLY, members.get(1));
        members.get(1).appliedIndex--;
        members.run(FOUR_SECONDS);
        endFaults();
        members.run(50);
        assertThat(members.aside()).containsExactly(1L);

        members.get(1).appliedIndex++;
        members.run(1);
        assertThat(members.aside()).isEmpty();
    }

    @Test
    void aFollowerThatCannotCallTheLeaderStepsAside() {
        members.blocked = (from, to) -> from == 1 && to == 0;
        members.run(30);
        assertThat(members.aside()).containsExactly(1L);
    }

    @Test
    void aMemberThatHearsNobodyKeepsServing() {
        members.isolate(1);
        members.run(30);
        endFaults();
        members.run(30);
        assertThat(members.timesAside()).isZero();
    }

    @Test
    void aLeaderWhoseApplyHangsHasASuccessorBesideADeadMember() {
        members.isolate(2);
        begin(Fault.HUNG_APPLY, members.get(0));
        members.run(FOUR_SECONDS);
        assertThat(members.get(0).verdict.successors()).containsExactly(1L);
        assertThat(members.aside()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "HUNG_SYNC, FULL_DISK",
        "HUNG_APPLY, DAMAGE",
        "BLOCKED_OUT, FULL_DISK",
        "HUNG_READ, FAILED_READ"
    })
    void aStuckLeaderYieldsToFollowersThatAreOnlyImpaired(Fault worse, Fault lesser) {
        begin(lesser, members.get(1));
        begin(lesser, members.get(2));
        members.run(30);
        begin(worse, members.get(0));

        members.run(2 * FOUR_SECONDS);

        assertThat(members.aside()).containsExactly(0L);
        assertThat(members.get(0).verdict.successors()).containsExactlyInAnyOrder(1L, 2L);
    }

    @Test
    void aDamagedMemberIsSparedOnlyByAQuorumThatHasCaughtUp() {
        members.isolate(2);
        members.get(2).appliedIndex--;
        members.run(FOUR_SECONDS);
        begin(Fault.DAMAGE, members.get(1));
        members.run(30);
        assertThat(members.get(1).spared).isFalse();

        members.blocked = (_, _) -> false;
        members.run(30);
        assertThat(members.get(1).spared).isFalse();

        members.get(2).appliedIndex++;
        members.run(FOUR_SECONDS);
        assertThat(members.get(1).spared).isTrue();
    }

    @Test
    void damagedMembersStopOneAtATimeAndNotWhileTheyLead() {
        begin(Fault.DAMAGE, members.get(0));
        begin(Fault.DAMAGE, members.get(1));
        members.run(30);
        assertThat(members.all).noneMatch(each -> each.spared);
        assertThat(members.get(0).verdict.successors()).containsExactly(2L);

        members.leader = OptionalLong.of(2);
        members.run(30);
        assertThat(members.all).filteredOn(each -> each.spared).containsExactly(members.get(0));

        members.isolate(0);
        for (int round = 0; round < 30; round++) {
            members.run(1);
            assertThat(members.get(1).spared).isFalse();
        }
    }

    @Test
    void membersThatElectNobodyAreNoHealthyQuorum() {
        begin(Fault.SLOW_SYNC, members.get(0));
        members.run(FOUR_SECONDS);
        members.leader = OptionalLong.empty();
        members.run(HealthJudge.ELECTION_ROUNDS + FOUR_SECONDS);
        assertThat(members.aside()).isEmpty();
    }

    @Test
    void aMemberThatWithholdsItsVoteIsNoPartOfAHealthyQuorum() {
        members.get(2).votes = false;
        begin(Fault.SLOW_SYNC, members.get(0));
        members.run(30);
        assertThat(members.timesAside()).isZero();
        assertThat(members.get(0).verdict.successors()).isEmpty();
    }

    @Test
    void disksThatFillTogetherLeaveNoRoom() {
        members.get(1).space = DiskSpace.LOW;
        members.run(1);
        members.get(0).space = DiskSpace.FULL;
        members.run(1);
        assertThat(members.get(0).verdict.othersHaveRoom()).isFalse();
        assertThat(members.aside()).isEmpty();
    }

    @Test
    void aSingleMemberReportsAHangAndKeepsServing() {
        members = new SimulatedMembers(1, 1);
        begin(Fault.HUNG_SYNC, members.get(0));
        members.run(FOUR_SECONDS);
        assertThat(members.get(0).verdict)
                .isEqualTo(
                        new Verdict(
                                Optional.empty(), Optional.of(Part.LOG), false, Set.of(), false));
    }

    @Test
    void besideEarlierReleasesOnlyAVerySlowLogIsAnOutlier() {
        members.get(1).earlierRelease = true;
        members.get(2).earlierRelease = true;
        begin(Fault.SLOW_SYNC, members.get(0));
        members.run(30);
        assertThat(members.timesAside()).isZero();

        begin(Fault.HUNG_SYNC, members.get(0));
        members.run(FOUR_SECONDS);
        assertThat(members.aside()).containsExactly(0L);
    }

    private void begin(Fault fault, Member member) {
        switch (fault) {
            case SLOW_SYNC -> member.syncMillis = 100;
            case HUNG_SYNC, HUNG_APPLY, HUNG_READ -> member.stalled = Set.of(fault.part);
            case FAILED_READ -> member.readsFail = true;
            case DAMAGE -> member.damaged = true;
            case FULL_DISK -> member.space = DiskSpace.FULL;
            case BLOCKED_IN -> members.blocked = members.blocked.or((_, to) -> to == member.id);
            case BLOCKED_OUT ->
                    members.blocked = members.blocked.or((from, _) -> from == member.id);
        }
    }

    private void endFaults() {
        members.blocked = (_, _) -> false;
        for (Member each : members.all) {
            each.syncMillis = 2;
            each.stalled = Set.of();
            each.readsFail = false;
            each.damaged = false;
            each.space = DiskSpace.ENOUGH;
        }
    }
}
