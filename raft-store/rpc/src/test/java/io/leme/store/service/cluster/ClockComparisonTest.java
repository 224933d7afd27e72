package io.leme.store.service.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.ManualTicker;
import io.leme.store.command.Envelope;
import io.leme.store.consensus.PeerCalls;
import io.leme.store.service.AppointedLeadership;
import io.leme.store.service.DirectCalls;
import io.leme.store.storage.StateFormat;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class ClockComparisonTest {
    private static final long START = 1_800_000_000_000L;
    private static final long YEAR = Duration.ofDays(365).toMillis();
    private static final long STATE_MILLIS = START - 60_000;

    private final DirectCalls calls = new DirectCalls();
    private final ManualTicker ticker = new ManualTicker();
    private List<Long> voters = List.of(1L, 2L, 3L);
    private long now = START;
    private long format = StateFormat.STAMPS;
    private long leader = 3;

    @Test
    void thereIsNoTimeBeforeFormatThree() {
        Member first = new Member(1, 0);
        format = StateFormat.SEPARATE_VALUES;

        assertThat(first.compared()).isEqualTo(Envelope.NO_TIME);
    }

    @Test
    void aSoleMemberFollowsItsClockAtOnce() {
        voters = List.of(1L);
        Member sole = new Member(1, 0);
        assertThat(sole.compared()).isEqualTo(now);

        sole.errorMillis = YEAR;

        assertThat(sole.clock.envelopeMillis()).isEqualTo(now + YEAR);
    }

    @Test
    void aClockThatNobodyHasConfirmedLeavesTheTimeOfTheState() {
        var envelope = new Envelope(1, 1, new Member(1, YEAR).compared(), List.of(), List.of());

        assertThat(envelope.timeMillis()).isEqualTo(Envelope.UNKNOWN_TIME);
        assertThat(Envelope.timeOfEntry(List.of(envelope), STATE_MILLIS)).isEqualTo(STATE_MILLIS);
    }

    @Test
    void aLeaderThatGetsNoAnswerUsesItsOwnClock() {
        leader = 1;

        assertThat(new Member(1, 0).compared()).isEqualTo(now);
    }

    @Test
    void clocksThatAreAheadOrBehindGetTheTimeOfTheMajority() {
        List<Member> all = List.of(new Member(1, YEAR), new Member(2, -YEAR), new Member(3, 0));

        assertThat(all).map(Member::compared).containsOnly(now);
        assertThat(all).map(member -> member.clock.now().toEpochMilli()).containsOnly(now);
    }

    @Test
    void aSmallDifferenceIsLeftAlone() {
        List<Member> all = List.of(new Member(1, 300), new Member(2, 0), new Member(3, 0));

        assertThat(all).map(Member::compared).containsExactly(now + 300, now, now);
    }

    @Test
    void aMinorityCannotMoveTheTimeForwardWhileOthersAreDown() {
        voters = List.of(1L, 2L, 3L, 4L, 5L);
        List<Member> running = List.of(new Member(1, YEAR), new Member(2, YEAR), new Member(3, 0));

        assertThat(running).map(Member::compared).containsOnly(now);
    }

    @Test
    void aJumpHasNoEffectBeforeOrAfterTheNextComparison() {
        List<Member> all = List.of(new Member(1, 0), new Member(2, 0), new Member(3, 0));
        Member first = all.getFirst();
        first.comparison.run();

        for (long error : new long[] {YEAR, 0}) {
            first.errorMillis = error;
            pass(500);
            assertThat(first.clock.envelopeMillis()).isEqualTo(now);
            assertThat(first.compared()).isEqualTo(now);
        }
    }

    @Test
    void aMemberFollowsWhenTheOthersAreSetAnew() {
        List<Member> all = List.of(new Member(1, 0), new Member(2, 0), new Member(3, 0));
        all.forEach(Member::compared);

        all.subList(1, 3).forEach(member -> member.errorMillis = 5_000);
        pass(10_000);

        assertThat(all).map(Member::compared).containsOnly(now + 5_000);
    }

    @Test
    void aSlowAnswerIsNoDifference() {
        Member first = new Member(1, 0);
        PeerCalls second = calls.of(2);
        var answer = new CompletableFuture<byte[]>();
        second.serve(ClockComparison.CLOCK, _ -> answer);
        first.comparison.run();

        pass(1_900);
        answer.complete(ByteBuffer.allocate(Long.BYTES).putLong(START).array());

        assertThat(first.clock.envelopeMillis()).isEqualTo(now);
    }

    private void pass(long millis) {
        now += millis;
        ticker.advance(Duration.ofMillis(millis));
    }

    private final class Member {
        final RevisionClock clock;
        final ClockComparison comparison;
        long errorMillis;

        Member(long id, long firstErrorMillis) {
            errorMillis = firstErrorMillis;
            clock =
                    new RevisionClock(
                            () -> Instant.ofEpochMilli(now + errorMillis),
                            ticker,
                            () -> format,
                            () -> STATE_MILLIS);
            comparison =
                    new ClockComparison(
                            clock, new AppointedLeadership(id, leader), () -> voters, calls.of(id));
        }

        /// The time of an envelope after a comparison, if one is due.
        long compared() {
            comparison.run();
            return clock.envelopeMillis();
        }
    }
}
