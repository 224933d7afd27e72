package io.leme.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProductionScenariosTest {
    @Test
    void theTextFormNamesRoundTripLoadAndSize() {
        assertThat(parse("open:0:100:30000", "closed:10:64", "rolling-restart"))
                .extracting(Scenario::title)
                .containsExactly(
                        "open, 3 members, round trip 0 ms, 100 a second, 30,000 bytes",
                        "closed, 3 members, round trip 10 ms, 64 in flight, 3,000 bytes",
                        "rolling-restart, 3 members, round trip 2 ms, 1000 a second, 3,000 bytes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"open", "open:2:0", "read:-1:5", "closed:2:8:0", "open:2:8:2000000"})
    void invalidScenariosAreRejectedWithTheirForm(String text) {
        assertThatThrownBy(() -> parse(text)).hasMessageContaining("ROUND_TRIP_MS:LOAD");
    }

    @Test
    void adjacentScenariosShareClustersUntilMembersAreRestarted() {
        List<Scenario> scenarios =
                parse("open:2:1", "read:0:1", "rolling-restart", "open:0:1", "put:3:1", "put:3:2");

        assertThat(Comparison.groups(scenarios)).extracting(List::size).containsExactly(3, 1, 1, 1);
    }

    private static List<Scenario> parse(String... texts) {
        return Scenario.parseAll(List.of(texts));
    }
}
