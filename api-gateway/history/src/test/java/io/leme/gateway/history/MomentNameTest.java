package io.leme.gateway.history;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.client.history.Moment;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class MomentNameTest {
    @Test
    void aTimeBeforeARevisionFromTheFutureIsRefused() {
        Instant now = Instant.parse("2026-01-02T15:00:00Z");
        MomentName name = MomentName.parse("2026-01-02T14:00:00Z");

        name.requirePast(new Moment(7, now.plusSeconds(30), 0), now);

        assertThatThrownBy(() -> name.requirePast(new Moment(7, now.plusSeconds(3600), 0), now))
                .hasMessageContaining("revision 7 at 2026-01-02T16:00:00.000Z is in the future");
    }
}
