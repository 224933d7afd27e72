package io.leme.gateway.storage.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.history.ChangesPage;
import io.leme.client.history.ChangesQuery;
import io.leme.client.history.History;
import io.leme.client.history.Location;
import io.leme.client.history.Locator;
import io.leme.client.history.Moment;
import io.leme.client.maintenance.MemberStatus;
import io.leme.gateway.config.HistoryRetention;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// A store of 1,000 revisions, of which each took a second and wrote a kilobyte.
class RetainedHistoryTest {
    private static final MemberStatus.Size FULL = new MemberStatus.Size(0, 90_000_000, 100_000_000);
    private static final MemberStatus.Size EMPTY = new MemberStatus.Size(0, 0, 100_000_000);
    private static final long NEWEST = 1000;
    private static final long WINDOW = 990;

    private final List<String> log = new ArrayList<>();
    private final List<MemberStatus.Size> members = new ArrayList<>();
    private int unreached;
    private long oldest = 1;
    private long firstStamped = 1;

    /// The error of the gateway's clock, and of the store's after revision `lastRight`.
    private long aheadSeconds;

    private long lastRight = NEWEST;

    @Test
    void aClockThatIsAheadShortensNoHistory() {
        aheadSeconds = Duration.ofDays(30).toSeconds();
        assertThat(history(300, 0).compactionUpTo(WINDOW, false)).hasValue(700);

        lastRight = 910;
        assertThat(history(300, 0).compactionUpTo(WINDOW, false)).hasValue(699);
        assertThat(history(5000, 0).compactionUpTo(WINDOW, false)).isEmpty();
    }

    @Test
    void theTighterLimitWins() {
        assertThat(history(300, 0).compactionUpTo(WINDOW, false)).hasValue(700);
        assertThat(history(0, 100).compactionUpTo(WINDOW, false)).hasValue(900);
        assertThat(history(300, 100).compactionUpTo(WINDOW, false)).hasValue(900);
        assertThat(history(50, 100).compactionUpTo(WINDOW, false)).hasValue(950);
        assertThat(log).isEmpty();
    }

    @Test
    void theWindowOfTheOrdinaryApiIsAlwaysKept() {
        assertThat(history(1, 1).compactionUpTo(WINDOW, false)).hasValue(WINDOW);
        assertThat(history(1, 1).compactionUpTo(0, false)).isEmpty();
    }

    @Test
    void revisionsWithoutATimeStayUntilALaterOneIsDue() {
        firstStamped = 500;

        assertThat(history(600, 600).compactionUpTo(WINDOW, false)).isEmpty();
        assertThat(history(400, 600).compactionUpTo(WINDOW, false)).hasValue(600);
    }

    @Test
    void aStoreWithoutTimesIsCompactedAsUsualAndThatIsLoggedOnce() {
        firstStamped = NEWEST + 1;
        RetainedHistory history = history(600, 600);

        assertThat(history.compactionUpTo(WINDOW, false)).hasValue(WINDOW);
        assertThat(history.compactionUpTo(WINDOW, false)).hasValue(WINDOW);
        assertThat(log).singleElement().asString().contains("--history-retention", "upgraded");
    }

    @Test
    void theSmallestQuotaLimitsTheHistory() {
        members.add(new MemberStatus.Size(0, 0, 0));
        members.add(new MemberStatus.Size(0, 0, 800_000));

        assertThat(history(5000, 0).compactionUpTo(WINDOW, false)).hasValue(800);
        assertThat(log).singleElement().asString().contains("quota");
    }

    @Test
    void aNearlyFullStoreLosesHalfOfItsHistory() {
        oldest = 800;
        members.add(new MemberStatus.Size(0, 80_000_000, 100_000_000));

        assertThat(history(5000, 0).compactionUpTo(WINDOW, false)).hasValue(900);
    }

    @Test
    void aStoreThatIsFullInTwoRoundsKeepsOnlyTheWindow() {
        oldest = 800;
        members.addAll(List.of(FULL, FULL, EMPTY));
        RetainedHistory history = history(5000, 0);

        assertThat(history.compactionUpTo(WINDOW, false)).hasValue(900);
        assertThat(history.compactionUpTo(WINDOW, false)).hasValue(WINDOW);
    }

    @Test
    void separatePeaksOnlyHalveTheHistory() {
        oldest = 800;
        RetainedHistory history = history(5000, 0);
        members.add(FULL);
        assertThat(history.compactionUpTo(WINDOW, false)).hasValue(900);
        members.set(0, EMPTY);
        assertThat(history.compactionUpTo(WINDOW, false)).isEmpty();

        members.set(0, FULL);

        assertThat(history.compactionUpTo(WINDOW, false)).hasValue(900);
    }

    @Test
    void oneFullMemberOfThreeOnlyHalvesTheHistory() {
        oldest = 800;
        members.addAll(List.of(FULL, EMPTY, EMPTY));
        RetainedHistory history = history(5000, 0);

        assertThat(history.compactionUpTo(WINDOW, false)).hasValue(900);
        assertThat(history.compactionUpTo(WINDOW, false)).hasValue(900);
    }

    @Test
    void theOnlyMemberThatAnswersDropsTheHistoryOnlyWhileTheStoreRefusesWrites() {
        oldest = 800;
        members.add(FULL);
        unreached = 2;
        RetainedHistory history = history(5000, 0);

        assertThat(history.compactionUpTo(WINDOW, false)).hasValue(900);
        assertThat(history.compactionUpTo(WINDOW, false)).hasValue(900);
        assertThat(history.compactionUpTo(WINDOW, true)).hasValue(900);
        assertThat(history.compactionUpTo(WINDOW, true)).hasValue(WINDOW);
    }

    @Test
    void anAlarmDropsNoHistoryOfAStoreWithRoom() {
        members.add(EMPTY);
        RetainedHistory history = history(5000, 0);

        assertThat(history.compactionUpTo(WINDOW, true)).isEmpty();
        assertThat(history.compactionUpTo(WINDOW, true)).isEmpty();
    }

    @Test
    void aCompactionByAnotherProcessIsLoggedOnlyIfItCutsTheHistoryShort() {
        RetainedHistory history = history(300, 400);
        assertThat(history.compactionUpTo(WINDOW, false)).hasValue(700);

        oldest = 710;
        assertThat(history.compactionUpTo(WINDOW, false)).isEmpty();
        assertThat(log).isEmpty();

        oldest = 980;
        assertThat(history.compactionUpTo(WINDOW, false)).isEmpty();
        assertThat(log).singleElement().asString().contains("another process compacts");
    }

    /// 0 is no limit.
    private RetainedHistory history(long seconds, long kilobytes) {
        var retention =
                new HistoryRetention(
                        Optional.of(Duration.ofSeconds(seconds)).filter(Duration::isPositive),
                        kilobytes == 0 ? OptionalLong.empty() : OptionalLong.of(kilobytes * 1000));
        return new RetainedHistory(
                new SteadyHistory(),
                () -> new RetainedHistory.Members(members.size() + unreached, members),
                retention,
                Duration.ZERO,
                InstantSource.fixed(Instant.ofEpochSecond(NEWEST + aheadSeconds)),
                log::add);
    }

    private final class SteadyHistory implements History {
        @Override
        public CompletableFuture<Location> locateAsync(Locator locator) {
            long first = Math.max(oldest, firstStamped);
            long found =
                    switch (locator.kind()) {
                        case NEWEST -> NEWEST;
                        case TIME ->
                                Math.max(
                                        Math.min(lastRight, locator.value() / 1000),
                                        locator.value() / 1000 - aheadSeconds);
                        case REVISION -> locator.value();
                        case HISTORY_BYTES -> Math.max(first, NEWEST - locator.value() / 1000);
                    };
            return CompletableFuture.completedFuture(
                    new Location(
                            found < first ? null : at(found),
                            at(oldest),
                            first > NEWEST ? null : at(first),
                            at(NEWEST)));
        }

        private Moment at(long revision) {
            return revision < firstStamped
                    ? new Moment(revision, null, 0)
                    : new Moment(
                            revision,
                            Instant.ofEpochSecond(
                                    revision + (revision > lastRight ? aheadSeconds : 0)),
                            revision * 1000);
        }

        @Override
        public CompletableFuture<ChangesPage> changesAsync(ChangesQuery query) {
            throw new UnsupportedOperationException();
        }
    }
}
