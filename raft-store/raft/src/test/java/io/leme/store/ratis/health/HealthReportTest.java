package io.leme.store.ratis.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.consensus.PeerCalls;
import io.leme.store.ratis.health.HealthReport.Flag;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HealthReportTest {
    private final HealthReport report =
            new HealthReport(7, Set.of(Flag.HEALTHY, Flag.HAS_ROOM), 900, 42, Set.of(8L, 9L));

    @Test
    void theEncodingIsFrozen() {
        assertThat(report.encode()).isEqualTo(PeerCalls.payload(7, 5, 900, 42, 2, 8, 9));
    }

    @Test
    void flagsAndFieldsOfLaterReleasesAreIgnored() {
        assertThat(HealthReport.decode(PeerCalls.payload(7, 1024 + 5, 900, 42, 2, 8, 9, 1)))
                .isEqualTo(report);
    }
}
