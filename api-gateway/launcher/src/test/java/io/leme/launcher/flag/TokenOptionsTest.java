package io.leme.launcher.flag;

import static io.leme.launcher.flag.ParsedFlags.gatewayWithStore;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TokenOptionsTest {
    private static final String LIMIT = "--service-account-max-token-expiration=";
    private static final String EXTEND = "--service-account-extend-token-expiration";

    @Test
    void theLifetimeOfTokensIsLimitedToAnHourOrMore() {
        assertThat(maxLifetime("1h")).contains(Duration.ofHours(1));
        assertThat(maxLifetime("0")).isEmpty();
        for (String wrong : List.of("59m", "-2h", "4294967297s")) {
            assertThatThrownBy(() -> maxLifetime(wrong)).hasMessageContaining("between 1 hour");
        }
    }

    @Test
    void tokensOutlastALimitOnlyIfThatIsAskedFor() {
        assertThat(gatewayWithStore().api().tokens().extendExpiration()).isTrue();

        GatewaySettings limited = gatewayWithStore(LIMIT + "2h");
        assertThat(limited.api().tokens().extendExpiration()).isFalse();
        assertThat(limited.notices()).singleElement().asString().contains(EXTEND);

        assertThat(gatewayWithStore(LIMIT + "2h", EXTEND).api().tokens().extendExpiration())
                .isTrue();
        assertThat(gatewayWithStore(LIMIT + "2h", EXTEND + "=false").notices()).isEmpty();
    }

    private static Optional<Duration> maxLifetime(String value) {
        return gatewayWithStore(LIMIT + value).api().tokens().maxLifetime();
    }
}
