package io.leme.store.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.auth.SimpleTokenProvider;
import io.leme.store.base.Ticker;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ApplyEventDispatcherTest {
    @Test
    void loginsEndWithTheStateBecauseTheirRevocationsMayHaveBeenSkipped() {
        var tokens = new SimpleTokenProvider(Ticker.SYSTEM, Duration.ofHours(1));
        var events = new ApplyEventDispatcher(tokens);
        events.loggedIn("ann", "token.5");
        assertThat(tokens.user("token.5")).contains("ann");

        events.replaced();

        assertThat(tokens.user("token.5")).isEmpty();
    }
}
