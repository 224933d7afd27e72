package io.leme.store.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.ManualTicker;
import io.leme.store.lease.LeaseClock.Renewal;
import io.leme.store.lease.LeaseClock.TimeToLive;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LeaseClockTest {
    private static final Duration ELECTION = Duration.ofSeconds(1);

    private final ManualTicker ticker = new ManualTicker();
    private final List<Long> ends = new ArrayList<>();
    private CompletableFuture<Void> proposal = new CompletableFuture<>();
    private boolean inGrace;
    private final LeaseClock clock =
            new LeaseClock(
                    ticker,
                    ELECTION,
                    () -> this.inGrace,
                    (id, term) -> {
                        ends.add(id);
                        return proposal;
                    });

    @Test
    void aLeaseEndsWhenItsTimeIsUpAndNotBefore() {
        clock.elected(1);
        clock.granted(5, 10);

        pass(Duration.ofSeconds(10).minusNanos(1));
        assertThat(ends).isEmpty();
        pass(Duration.ofNanos(1));
        assertThat(ends).containsExactly(5L);
    }

    @Test
    void aRenewedLeaseGetsItsWholeTimeAgain() {
        clock.elected(1);
        clock.granted(5, 10);
        pass(Duration.ofSeconds(9));

        assertThat(clock.renew(5)).isEqualTo(new Renewal.Renewed(10));

        pass(Duration.ofSeconds(9));
        assertThat(ends).isEmpty();
        pass(Duration.ofSeconds(1));
        assertThat(ends).containsExactly(5L);
    }

    @Test
    void anEndIsProposedOnceAndAgainOnlyAfterItFailed() {
        clock.elected(1);
        clock.granted(5, 10);
        pass(Duration.ofSeconds(10));
        pass(Duration.ofSeconds(1));
        assertThat(ends).containsExactly(5L);

        CompletableFuture<Void> failing = proposal;
        proposal = new CompletableFuture<>();
        failing.completeExceptionally(new IllegalStateException("no leader"));
        pass(Duration.ofMillis(20));
        assertThat(ends).as("a second must pass").containsExactly(5L);
        pass(Duration.ofSeconds(1));

        assertThat(ends).containsExactly(5L, 5L);
    }

    @Test
    void anIdThatIsGrantedAgainEndsByItsNewTimeOnly() {
        clock.elected(1);
        clock.granted(5, 10);
        clock.revoked(5);
        pass(Duration.ofSeconds(5));
        clock.granted(5, 10);

        pass(Duration.ofSeconds(10).minusNanos(1));
        assertThat(ends).isEmpty();
        pass(Duration.ofNanos(1));
        assertThat(ends).containsExactly(5L);
    }

    @Test
    void aFollowerEndsNothing() {
        clock.granted(5, 10);
        pass(Duration.ofHours(1));

        assertThat(ends).isEmpty();
    }

    @Test
    void aNewLeaderGivesEveryLeaseItsWholeTime() {
        clock.granted(5, 10);
        pass(Duration.ofHours(1));
        clock.elected(2);

        assertThat(clock.timeToLive(5)).contains(new TimeToLive(10, 11));
        pass(Duration.ofSeconds(11).minusNanos(1));
        assertThat(ends).isEmpty();
        pass(Duration.ofNanos(1));
        assertThat(ends).containsExactly(5L);
    }

    @Test
    void aDeposedLeaderEndsNothing() {
        clock.elected(1);
        clock.granted(5, 10);
        clock.deposed();
        pass(Duration.ofSeconds(20));

        assertThat(ends).isEmpty();
    }

    @Test
    void aDeposedLeaderDoesNotRenewWhatItHasProposedToEnd() {
        clock.elected(1);
        clock.granted(5, 10);
        pass(Duration.ofSeconds(10));
        clock.deposed();

        assertThat(clock.renew(5))
                .isInstanceOfSatisfying(
                        Renewal.Expired.class,
                        expired -> assertThat(expired.ended()).isCompletedExceptionally());

        clock.elected(3);
        assertThat(clock.renew(5)).isEqualTo(new Renewal.Renewed(10));
    }

    @Test
    void aRenewalThatComesTooLateWaitsForTheEnd() {
        clock.elected(1);
        clock.granted(5, 10);
        pass(Duration.ofSeconds(10));

        Renewal renewal = clock.renew(5);

        assertThat(renewal).isInstanceOf(Renewal.Expired.class);
        CompletableFuture<Void> ended = ((Renewal.Expired) renewal).ended();
        assertThat(ended).isNotDone();
        clock.revoked(5);
        assertThat(ended).isCompleted();
        assertThat(clock.renew(5)).isEqualTo(new Renewal.NoSuchLease());
    }

    @Test
    void deadlinesFromBeforeAnElectionEndNoRenewal() {
        clock.granted(5, 10);
        pass(Duration.ofSeconds(20));

        assertThat(clock.renew(5)).isEqualTo(new Renewal.Renewed(10));
    }

    @Test
    void onlySoManyEndsAreUnderWay() {
        clock.elected(1);
        for (long id = 1; id <= 600; id++) {
            clock.granted(id, 10);
        }

        pass(Duration.ofSeconds(10));
        assertThat(ends).hasSize(LeaseClock.MAX_EXPIRIES_AT_ONCE);
        checkOften();
        assertThat(ends).hasSize(LeaseClock.MAX_PENDING_EXPIRIES);

        ends.forEach(clock::revoked);
        proposal.complete(null);
        proposal = new CompletableFuture<>();
        checkOften();
        assertThat(ends).hasSize(2 * LeaseClock.MAX_PENDING_EXPIRIES).doesNotHaveDuplicates();
    }

    private void checkOften() {
        for (int i = 0; i < 10; i++) {
            pass(Duration.ofMillis(5));
        }
    }

    @Test
    void aCheckReportsWhetherLeasesWereDue() {
        clock.elected(1);
        clock.granted(5, 10);
        assertThat(clock.expireDue()).isFalse();

        ticker.advance(Duration.ofSeconds(10));

        assertThat(clock.expireDue()).isTrue();
        assertThat(clock.expireDue()).isFalse();
    }

    @Test
    void aCheckReportsDueLeasesWhoseExpiryHasToWait() {
        clock.elected(1);
        for (int id = 0; id <= LeaseClock.MAX_PENDING_EXPIRIES; id++) {
            clock.granted(id, 10);
        }
        pass(Duration.ofSeconds(10));
        checkOften();

        assertThat(clock.expireDue()).isTrue();
        assertThat(ends).hasSize(LeaseClock.MAX_PENDING_EXPIRIES);
    }

    @Test
    void idsAreListedByTheTimeTheyHaveLeft() {
        clock.elected(1);
        clock.granted(1, 30);
        clock.granted(2, 10);
        clock.granted(3, 20);

        assertThat(clock.ids()).containsExactly(2L, 3L, 1L);
    }

    @Test
    void theLongestLeaseDoesNotOverflow() {
        clock.elected(1);
        clock.granted(5, 9_000_000_000L);

        pass(Duration.ofDays(365));

        assertThat(ends).isEmpty();
    }

    @Test
    void aReplacedTableForgetsTheOldLeases() {
        clock.elected(1);
        clock.granted(5, 10);
        clock.replaced(List.of(new Lease(6, 20))::forEach);

        assertThat(clock.timeToLive(5)).isEmpty();
        assertThat(clock.timeToLive(6)).contains(new TimeToLive(20, 20));
    }

    @Test
    void aRenewalThatHasWaitedThroughAPauseCounts() {
        clock.elected(1);
        clock.granted(5, 10);
        clock.granted(6, 10);
        inGrace = true;
        pass(Duration.ofSeconds(30));

        assertThat(clock.renew(5)).isEqualTo(new Renewal.Renewed(10));
        assertThat(ends).isEmpty();
        inGrace = false;
        pass(Duration.ofMillis(20));
        assertThat(ends).containsExactly(6L);
    }

    @Test
    void noGraceRenewsALeaseWhoseExpiryMayBeInTheLog() {
        clock.elected(1);
        clock.granted(5, 10);
        pass(Duration.ofSeconds(10));
        proposal.completeExceptionally(new IllegalStateException("timed out"));
        inGrace = true;

        assertThat(clock.renew(5)).isInstanceOf(Renewal.Expired.class);
    }

    @Test
    void aRenewalStopsWaitingForAnExpiryWhenTheLeadershipEnds() {
        clock.elected(1);
        clock.granted(5, 10);
        pass(Duration.ofSeconds(10));
        var expired = (Renewal.Expired) clock.renew(5);

        clock.deposed();

        assertThat(expired.ended()).isCompletedExceptionally();
    }

    @Test
    void theFirstLeaderGivesImportedLeasesTheTimeTheyHadLeft() {
        clock.replaced(
                List.of(new Lease(1, 600, 40), new Lease(2, 600), new Lease(3, 20, 99))::forEach);
        clock.electedAfterImport(2);

        assertThat(clock.timeToLive(1)).contains(new TimeToLive(600, 41));
        assertThat(clock.timeToLive(2)).contains(new TimeToLive(600, 601));
        assertThat(clock.timeToLive(3)).contains(new TimeToLive(20, 21));
        pass(Duration.ofSeconds(41));
        assertThat(ends).containsExactly(3L, 1L);
    }

    @Test
    void anImportedTimeEndsWithARenewalOrAnotherLeader() {
        clock.replaced(List.of(new Lease(1, 600, 40), new Lease(2, 600, 40))::forEach);
        assertThat(clock.renew(1)).isEqualTo(new Renewal.Renewed(600));
        clock.electedAfterImport(2);
        assertThat(clock.timeToLive(1)).contains(new TimeToLive(600, 601));

        clock.deposed();
        clock.elected(3);
        assertThat(clock.timeToLive(2)).contains(new TimeToLive(600, 601));
    }

    private void pass(Duration time) {
        ticker.advance(time);
        clock.expireDue();
    }
}
