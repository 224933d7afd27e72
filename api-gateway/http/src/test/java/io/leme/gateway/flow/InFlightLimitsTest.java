package io.leme.gateway.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.authz.Action;
import io.leme.machinery.meta.User;
import java.util.List;
import org.junit.jupiter.api.Test;

class InFlightLimitsTest {
    private static final User ALICE = User.authenticated("alice", "", List.of());

    @Test
    void readsAndWritesHaveLimitsOfTheirOwn() {
        var limits = new InFlightLimits(1, 1);
        assertThat(runsDuring(limits, "list", ALICE, "get")).isFalse();
        assertThat(runsDuring(limits, "create", ALICE, "delete")).isFalse();
        assertThat(runsDuring(limits, "list", ALICE, "create")).isTrue();
        assertThat(runsDuring(limits, "create", ALICE, "get")).isTrue();
    }

    @Test
    void watchesAndMastersAreNotLimitedAndZeroIsNoLimit() {
        var limits = new InFlightLimits(1, 0);
        assertThat(runsDuring(limits, "list", ALICE, "watch")).isTrue();
        assertThat(runsDuring(limits, "list", User.GATEWAY, "get")).isTrue();
        assertThat(runsDuring(limits, "create", ALICE, "create")).isTrue();
    }

    private static boolean runsDuring(
            InFlightLimits limits, String running, User user, String verb) {
        return limits.run(
                        ALICE,
                        action(running),
                        _ -> {},
                        () -> limits.run(user, action(verb), _ -> {}, () -> true).isPresent())
                .orElseThrow();
    }

    private static Action action(String verb) {
        return new Action.OnResource(verb, "", "pods", "", "", "");
    }
}
