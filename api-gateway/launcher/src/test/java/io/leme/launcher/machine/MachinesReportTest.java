package io.leme.launcher.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.SourceTree;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MachinesReportTest {
    @ParameterizedTest
    @EnumSource
    void eachKindOfFindingHasAnAlert(MachinesReport.Kind kind) {
        assertThat(SourceTree.path("config/release/share/prometheus/leme.rules.yml"))
                .content()
                .containsPattern(
                        "alert: %s\n.*leme_cluster_problems.*[\"|]%s[\"|]"
                                .formatted(kind.alert, kind.label()));
    }
}
