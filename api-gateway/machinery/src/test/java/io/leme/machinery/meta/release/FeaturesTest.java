package io.leme.machinery.meta.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class FeaturesTest {
    private static final String TABLE =
            """
            # A comment.
            always
              [1.36] from 1.36
              [!1.36] before 1.36
              [1.36] [!HPAScaleToZero] both
              [HPAScaleToZero|!1.36] either
            [1.37] newest
              inside
            last
            """;

    @Test
    void aTableHasTheLinesAndBlocksWhoseConditionsHold() {
        assertThat(Features.of(KubernetesRelease.V1_35).select(TABLE).lines())
                .containsExactly("always", "  before 1.36", "  either", "last");
        assertThat(Features.of(KubernetesRelease.V1_36).select(TABLE).lines())
                .containsExactly("always", "  from 1.36", "  both", "last");
        assertThat(Features.STANDARD.select(TABLE).lines())
                .containsExactly("always", "  from 1.36", "  either", "newest", "  inside", "last");
    }

    @Test
    void aMisspelledConditionIsRefusedEvenWhereItWouldNotCount() {
        assertThatThrownBy(() -> Features.STANDARD.select("[!1.37] old\n  [1.37|HPAScaleToNone] x"))
                .hasMessage("no such feature gate: HPAScaleToNone");
    }

    @Test
    void everyGateThatCodeAsksAboutIsInTheNewestRelease() {
        var table = new GateTable(KubernetesRelease.NEWEST, KubernetesRelease.NEWEST.minor());

        assertThat(FeatureGate.values())
                .allMatch(gate ->
                        table.find(gate.spelling()).filter(each -> !each.removed()).isPresent());
    }
}
