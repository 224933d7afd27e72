package io.leme.store.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.command.MetaChange.BumpRevision;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BumpRevisionTest {
    private static final long NOW = Instant.parse("2027-01-01T00:00:00Z").toEpochMilli();
    private static final long MINUTE = 60_000;
    private static final long WRITES_OF_A_MINUTE = 5_000_000;

    /// A young cluster, one that was restored a moment ago, and one that is ahead of the clock.
    @ParameterizedTest
    @ValueSource(longs = {7, 179_876_159_000_000L, 900_000_000_000_000L})
    void aSecondRestoreOfOneBackupIsBeyondTheWritesOfTheFirst(long backup) {
        long first = beyond(backup, NOW);

        assertThat(first).isGreaterThan(backup + WRITES_OF_A_MINUTE / 6);
        assertThat(beyond(backup, NOW + MINUTE)).isGreaterThan(first + WRITES_OF_A_MINUTE);
    }

    @Test
    void anOlderBackupIsBeyondAllRestoresSince() {
        long revision = 7;
        for (int minute = 0; minute < 1_000; minute++) {
            revision = beyond(revision, NOW + minute * MINUTE) + WRITES_OF_A_MINUTE;
        }

        assertThat(beyond(7, NOW + 1_000 * MINUTE)).isGreaterThan(revision).isLessThan(1L << 48);
    }

    @Test
    void aClockThatWasNeverSetStillBumps() {
        long restored = beyond(7, NOW);

        assertThat(beyond(restored, 0)).isEqualTo(restored + 1_000_000_000);
    }

    private static long beyond(long revision, long nowMillis) {
        return BumpRevision.beyond(revision, nowMillis).revision();
    }
}
