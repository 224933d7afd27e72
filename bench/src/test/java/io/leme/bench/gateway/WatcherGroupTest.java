package io.leme.bench.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.testbed.http.ApiWatch;
import io.leme.testbed.http.ObjectHead;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class WatcherGroupTest {
    private static final ObjectHead EVENT = new ObjectHead("MODIFIED", "a", "", "11", "");

    private final NamespaceWatchers group = new NamespaceWatchers();
    private final ApiWatch.Listener first = group.add(_ -> {});
    private final ApiWatch.Listener second = group.add(_ -> {});

    @Test
    void theSurplusOfOneWatcherDoesNotHideWhatAnotherHasMissed() throws Exception {
        first.changed(null, EVENT);
        first.changed(null, EVENT);

        assertThat(group.awaitChanges(1, Duration.ZERO))
                .contains("events that the watchers missed: 1");
        second.changed(null, EVENT);
        assertThat(group.awaitChanges(1, Duration.ZERO)).isEmpty();
    }

    @Test
    void aFailedWatchEndsTheWait() throws Exception {
        second.failed("too old");

        assertThat(group.awaitChanges(1, Duration.ofDays(1))).contains("too old");
    }
}
