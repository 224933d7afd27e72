package io.leme.store.ratis;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.Set;
import org.junit.jupiter.api.Test;

class RatisNamesTest {
    @Test
    void allNamesAreThere() {
        assertThatCode(RatisNames::check).doesNotThrowAnyException();
    }

    @Test
    void aTimerThatRatisLacksStopsTheStart() {
        assertThatIllegalStateException()
                .isThrownBy(() -> RatisNames.check(Set.of("syncTime", "rolllogExecutionTime")))
                .withMessageEndingWith("has no rolllogExecutionTime");
    }
}
