package io.leme.launcher.terminal.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.history.store.StoreHealth;
import io.leme.gateway.history.store.StoreHealth.ArchiveFigures;
import io.leme.gateway.history.store.StoreHealth.DiskFigures;
import io.leme.gateway.history.store.StoreHealth.Expiry;
import io.leme.gateway.history.store.StoreHealth.MemberFigures;
import io.leme.gateway.history.store.StoreHealth.MemberHealth;
import io.leme.gateway.history.store.StoreHealth.RaftRole;
import io.leme.gateway.history.store.StoreHealth.RaisedAlarm;
import io.leme.launcher.terminal.text.Output;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusDiagnosisTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    SINGLE   | leads          | no loss yet             | Problem
                    MACHINES | leads learns   | no loss yet             | Problem
                    MACHINES | leads ok ok ok | loss of 1 member        | Problem
                    MACHINES | leads ok down  | leme member remove m2   | etcdctl
                    SEPARATE | leads ok down  | etcdctl member remove 2 | leme member
                    LOCAL    | leads ok down  | dir/members/m2.log      | remove
                    MACHINES | leads down down | m1 is unreachable      | --force-new-cluster
                    MACHINES | down cut down  | up --force-new-cluster  | remove
                    LOCAL    | down cut down  | no quorum               | --force-new-cluster
                    MACHINES | cut cut down   | peer ports              | --force-new-cluster
                    MACHINES | leads ok cut   | m2 does not hear        | loss of
                    MACHINES | leads ok sick  | m2 is sick: slow        | loss of
                    MACHINES | leads ok lags  | 20000 entries behind    | remove
                    SEPARATE | leads ok full  | m2 is nearly out of     | disarm
                    SEPARATE | leads archives | archive is 60 s behind  | Nothing
                    MACHINES | leads expires  | leme ca replace         | has expired
                    SEPARATE | leads expires  | ca.crt of m1 expires    | leme ca
                    """)
    void adviceFitsTheSetupAndTheEvidence(
            ClusterSetup setup, String members, String said, String unsaid) {
        String text = text(setup, members, List.of());

        assertThat(text).contains(said).doesNotContain(unsaid);
        assertThat(text.lines().filter(line -> line.matches(" *\\S+ +leader( .*)?")))
                .hasSize(members.contains("leads") ? 1 : 0);
    }

    @Test
    void neverAdvisesDisarmingAFence() {
        var full = new RaisedAlarm("NOSPACE", "0");
        var fence = new RaisedAlarm("CORRUPT", "fe9c000000000001");

        assertThat(text(ClusterSetup.SEPARATE, "leads", List.of(full))).contains("alarm disarm");
        assertThat(text(ClusterSetup.SEPARATE, "leads", List.of(full, fence)))
                .contains("never disarm")
                .doesNotContain("alarm disarm");
    }

    private static String text(ClusterSetup setup, String conditions, List<RaisedAlarm> alarms) {
        List<MemberHealth> members = new ArrayList<>();
        List.of(conditions.split(" ")).forEach(each -> members.add(member(members.size(), each)));
        var store =
                new StoreHealth(
                        "main", members, conditions.contains("leads"), 1, alarms, null, List.of());
        var facts = new StatusReport(List.of(store), List.of(), List.of());
        var bytes = new ByteArrayOutputStream();
        var out = new Output(bytes, false);
        new StatusText(out, ZoneOffset.UTC)
                .print(StatusDiagnosis.of(facts, new Remedies(setup, "dir"), NOW));
        out.flush();
        return bytes.toString(StandardCharsets.UTF_8);
    }

    private static MemberHealth member(int id, String condition) {
        Instant expiry = NOW.plus(Duration.ofDays(condition.equals("expires") ? 1 : 100));
        var status =
                new MemberFigures(
                        !condition.equals("cut"),
                        condition.equals("lags") ? 20_000 : 0,
                        condition.equals("full") ? 95 : 85,
                        new DiskFigures(100, 0.001),
                        new ArchiveFigures(1, condition.equals("archives") ? 60 : 0, true),
                        new Expiry("pki/ca.crt", expiry.getEpochSecond()));
        RaftRole role =
                Map.of("leads", RaftRole.LEADER, "learns", RaftRole.LEARNER)
                        .getOrDefault(condition, RaftRole.FOLLOWER);
        return new MemberHealth(
                Integer.toString(id),
                "m" + id,
                role,
                "",
                condition.equals("down") ? null : status,
                condition.equals("sick") ? "slow" : "");
    }
}
