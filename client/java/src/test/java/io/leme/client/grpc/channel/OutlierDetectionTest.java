package io.leme.client.grpc.channel;

import static io.leme.client.grpc.channel.OutlierDetection.EndpointStanding.IN_USE;
import static io.leme.client.grpc.channel.OutlierDetection.EndpointStanding.ON_PROBATION;
import static io.leme.client.grpc.channel.OutlierDetection.EndpointStanding.SLOW;
import static io.leme.client.grpc.channel.OutlierDetection.EndpointStanding.STALLED;
import static io.leme.client.grpc.channel.OutlierDetection.LOSSES_TO_LEAVE;
import static io.leme.client.grpc.channel.OutlierDetection.MAX_PROBATION_ROUNDS;
import static io.leme.client.grpc.channel.OutlierDetection.MIN_PROBATION_ROUNDS;
import static io.leme.client.grpc.channel.OutlierDetection.WINDOW_ROUNDS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.grpc.channel.OutlierDetection.EndpointStanding;
import io.leme.client.grpc.channel.ProbeRound.Ending;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OutlierDetectionTest {
    private static final long SILENT = -1;
    private static final long FAILS = 0;

    private final OutlierDetection outliers = new OutlierDetection(3);
    private long now;

    @Test
    void aSilentMemberStallsAfterTwoSeconds() {
        assertThat(rounds(3, SILENT, 2, 2)).containsOnly(IN_USE);
        assertThat(outliers.hasSuspect(now)).isTrue();
        assertThat(rounds(1, SILENT, 2, 2)).containsExactly(STALLED, IN_USE, IN_USE);
        assertThat(now).isEqualTo(MILLISECONDS.toNanos(2000));
    }

    @Test
    void membersThatFailAreLeftForTheOnlyOneThatAnswers() {
        assertThat(rounds(LOSSES_TO_LEAVE, FAILS, FAILS, 2))
                .containsExactly(STALLED, STALLED, IN_USE);
    }

    @Test
    void aMemberThatIsSlowHalfOfTheTimeIsLeftButKeepsItsRequests() {
        for (int i = 1; i < LOSSES_TO_LEAVE; i++) {
            rounds(1, 300, 2, 2);
            rounds(1, 2, 2, 2);
        }
        assertThat(rounds(1, 300, 2, 2)).containsExactly(SLOW, IN_USE, IN_USE);
    }

    @Test
    void equallySlowMembersStayInUse() {
        assertThat(rounds(50, 3000, 1000, 2000)).containsOnly(IN_USE);
    }

    @Test
    void aDistantMemberStaysInUse() {
        assertThat(rounds(50, 90, 1, 1)).containsOnly(IN_USE);
        assertThat(outliers.hasSuspect(now)).isFalse();
    }

    @Test
    void allStayInUseWithoutAQuorum() {
        assertThat(rounds(50, SILENT, FAILS, SILENT)).containsOnly(IN_USE);
    }

    @Test
    void membersThatAreSlowInTurnStayInUse() {
        for (int i = 0; i < 20; i++) {
            assertThat(rounds(1, 400, 2, 400)).containsOnly(IN_USE);
            assertThat(rounds(1, 2, 400, 2)).containsOnly(IN_USE);
        }
    }

    @Test
    void aMemberThatAnswersAgainLosesNoMoreCalls() {
        rounds(WINDOW_ROUNDS, SILENT, 2, 2);
        assertThat(rounds(1, 2, 2, 2)).containsExactly(ON_PROBATION, IN_USE, IN_USE);
    }

    @Test
    void probationDoublesWithEachRelapseUntilTheMemberHasLongBeenWell() {
        assertThat(IntStream.range(0, 7).map(i -> probationAfterStall()))
                .containsExactly(10, 20, 40, 80, 160, 320, 320);
        rounds(MAX_PROBATION_ROUNDS, 2, 2, 2);
        assertThat(probationAfterStall()).isEqualTo(MIN_PROBATION_ROUNDS);
    }

    @Test
    void probationEndsEarlyIfTheMemberInUseStallsButNotIfItIsSlow() {
        rounds(LOSSES_TO_LEAVE, 2, SILENT, SILENT);
        assertThat(rounds(WINDOW_ROUNDS, 300, 2, 2))
                .containsExactly(IN_USE, ON_PROBATION, ON_PROBATION);
        assertThat(rounds(LOSSES_TO_LEAVE, SILENT, 2, 2))
                .containsExactly(STALLED, IN_USE, ON_PROBATION);
    }

    @Test
    void aStallThatFollowsTheClientHasToLastLongerEachTime() {
        rounds(LOSSES_TO_LEAVE, 2, SILENT, SILENT);
        assertThat(rounds(LOSSES_TO_LEAVE, SILENT, 2, SILENT)).startsWith(STALLED, IN_USE);

        assertThat(rounds(OutlierDetection.MIN_HOLD_CHECKS, 2, SILENT, SILENT))
                .startsWith(ON_PROBATION, IN_USE);
        assertThat(rounds(LOSSES_TO_LEAVE + 1, 2, SILENT, SILENT)).startsWith(IN_USE, STALLED);
    }

    @Test
    void aRefusalAndAStallAfterCalmRoundsAreNotTakenForLoad() {
        rounds(LOSSES_TO_LEAVE, 2, SILENT, SILENT);
        rounds(LOSSES_TO_LEAVE, SILENT, 2, SILENT);
        assertThat(rounds(LOSSES_TO_LEAVE + 1, 2, FAILS, SILENT)).startsWith(IN_USE, STALLED);

        rounds(2 * WINDOW_ROUNDS, 2, SILENT, SILENT);
        assertThat(rounds(LOSSES_TO_LEAVE, SILENT, 2, SILENT)).startsWith(STALLED, IN_USE);
    }

    private int probationAfterStall() {
        rounds(LOSSES_TO_LEAVE, SILENT, 2, 2);
        int count = 0;
        while (outliers.isAvoided(0) && count < 2 * MAX_PROBATION_ROUNDS) {
            rounds(1, 2, 2, 2);
            count++;
        }
        return count - WINDOW_ROUNDS;
    }

    /// The standings after rounds in which the members take these times.
    private List<EndpointStanding> rounds(int count, long... millis) {
        List<EndpointStanding> standings = List.of();
        for (int i = 0; i < count; i++) {
            ProbeRound round = outliers.startRound(now);
            for (int member = 0; member < millis.length; member++) {
                if (millis[member] != SILENT) {
                    Ending ending = millis[member] == FAILS ? Ending.FAILED : Ending.ANSWERED;
                    round.end(member, ending, now + MILLISECONDS.toNanos(millis[member]));
                }
            }
            now += MILLISECONDS.toNanos(EndpointMonitor.CHECK_INTERVAL_MILLIS);
            standings = IntStream.range(0, 3).mapToObj(each -> outliers.judge(each, now)).toList();
        }
        return standings;
    }
}
