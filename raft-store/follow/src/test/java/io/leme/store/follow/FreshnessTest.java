package io.leme.store.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.command.CommandAuthor;
import io.leme.store.command.FollowState;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class FreshnessTest {
    private Duration now = Duration.ofHours(-1);
    private FollowState state = FollowState.NONE.demoted(5);
    private long revision = 5;
    private final Freshness freshness =
            new Freshness(() -> now.toNanos(), () -> new Replica.Applied(state, revision));

    @Test
    void aCopyAgesFromTheLastReadingAtTheSource() {
        freshness.heard(now.toNanos(), 5);
        now = now.plusSeconds(3);
        assertThat(freshness.author()).isEqualTo(CommandAuthor.NONE);

        now = now.plusSeconds(7);
        assertThat(freshness.author().delayMillis()).isEqualTo(10_000);
        assertThat(freshness.isBehind()).isFalse();

        now = now.plusMillis(1);
        assertThat(freshness.isBehind()).isTrue();
    }

    @Test
    void aReadingCountsOnlyWhenItsRevisionHasArrived() {
        freshness.heard(now.toNanos(), 5);
        now = now.plusMinutes(1);
        freshness.heard(now.toNanos(), 9);
        revision = 8;
        assertThat(freshness.isBehind()).isTrue();
        assertThat(freshness.author().delayMillis()).isEqualTo(60_000);

        revision = 9;
        assertThat(freshness.isBehind()).isFalse();
        assertThat(freshness.author()).isEqualTo(CommandAuthor.NONE);
    }

    @Test
    void aStartedMemberKnowsNoTimesAndGetsTimeToConnect() {
        assertThat(freshness.author().delayMillis()).isEqualTo(Long.MAX_VALUE);
        assertThat(freshness.isBehind()).isFalse();

        now = now.plusSeconds(11);
        assertThat(freshness.isBehind()).isTrue();
    }

    @Test
    void readingsOfAReplacedCopyAreForgotten() {
        freshness.heard(now.toNanos(), 5);
        state = state.importing().imported(0);

        assertThat(freshness.author().delayMillis()).isEqualTo(Long.MAX_VALUE);
    }
}
