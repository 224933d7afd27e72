package io.leme.store.server.repair;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ScrubberTest {
    @Test
    void onlyTheFirstBytesOfACheckAreReadQuickly() {
        var pace = new Scrubber.Pace();

        assertThat(pace.apply(4 << 20)).hasMillis(500);
        assertThat(pace.apply(6 << 20)).hasMillis(2500);
        assertThat(pace.apply(1 << 30)).hasSeconds(1024);
    }
}
