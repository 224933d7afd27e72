package io.leme.launcher.terminal.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.SourceTree;
import io.leme.gateway.history.store.StoreHealth;
import io.leme.gateway.history.store.StoreHealth.ArchiveFigures;
import io.leme.gateway.history.store.StoreHealth.BrokenLink;
import io.leme.gateway.history.store.StoreHealth.DiskFigures;
import io.leme.gateway.history.store.StoreHealth.Expiry;
import io.leme.gateway.history.store.StoreHealth.MemberFigures;
import io.leme.gateway.history.store.StoreHealth.MemberHealth;
import io.leme.gateway.history.store.StoreHealth.RaftRole;
import io.leme.gateway.history.store.StoreHealth.RaisedAlarm;
import io.leme.launcher.terminal.text.Output;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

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
                    MACHINES | leads crowded  | m1 is nearly out of     | disarm
                    SEPARATE | leads archives | archive is 60 s behind  | Nothing
                    MACHINES | leads archived archive-empty | m2 does not see | m0 does not see
                    SEPARATE | leads archived archive-stale | m2 does not see | m1 does not see
                    MACHINES | leads expires  | leme ca replace         | has expired
                    SEPARATE | leads expires  | ca.crt of m1 expires    | leme ca
                    MACHINES | leads ok ok    | all members reach each  | if all reach
                    MACHINES | leads 1>2 ok   | m1 does not reach m2    | loss of
                    MACHINES | leads 1>2 2>1  | m1 and m2 do not reach  | m2 and m1
                    MACHINES | leads 1>2 2>1  | m1 reaches m0; m2       | loss of
                    MACHINES | 1>2 old old    | m1 does not reach m2    | loss of
                    MACHINES | leads 1>2 down | m2 is unreachable       | does not reach
                    MACHINES | leads 1>2 1>3 1>4 ok | loss of 1 member  | Nothing
                    MACHINES | leads old ok   | 0.5 or earlier on m1    | Problem
                    MACHINES | leads ok ok    | Release:  new           | new on
                    MACHINES | leads sick down | m2 is unreachable      | remove
                    MACHINES | leads archives | leme backup FILE        | snapshot save
                    """)
    void adviceFitsTheSetupAndTheEvidence(
            ClusterSetup setup, String members, String said, String unsaid) {
        String text = text(setup, members, List.of());

        assertThat(text).contains(said).doesNotContain(unsaid);
        assertThat(text.lines().filter(line -> line.matches(" *\\S+ +leader( .*)?")))
                .hasSize(members.contains("leads") ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({
        "  , leads,    none yet,    false",
        "47, leads,    47 hours ago, false",
        "49, leads,    2 days ago,  true",
        "49, leads archived, 0 min ago, false",
        "49, leads archived archive-empty, 2 days ago, true",
        "49, leads archived archive-broken, 2 days ago, true",
        "49, leads archived-keyless, 2 days ago, true"
    })
    void onlyBackupsThatHaveStoppedAreAProblem(
            Long hours, String members, String said, boolean isProblem) {
        long taken = hours == null ? 0 : NOW.minus(Duration.ofHours(hours)).getEpochSecond();

        String text = text(ClusterSetup.MACHINES, members, List.of(), taken);

        assertThat(text)
                .contains("Backup:   " + said, isProblem ? "Problem: The last backup" : "Nothing");
    }

    @Test
    void membersThatReportNoLinksGetNoPlainPromise() {
        assertThat(text(ClusterSetup.MACHINES, "old-leads old old", List.of()))
                .contains("loss of 1 member, if all reach each other");
    }

    @Test
    void aCorruptMemberIsReplacedOnlyBesideAHealthyQuorum() {
        var alarms = List.of(new RaisedAlarm("CORRUPT", "1"));

        assertThat(text(ClusterSetup.MACHINES, "leads ok ok", alarms)).contains("remove m1");
        assertThat(text(ClusterSetup.MACHINES, "leads ok down", alarms))
                .contains("leme restore")
                .doesNotContain("remove m1");
    }

    @ParameterizedTest
    @EnumSource
    void eachProblemHasAnAlert(StatusAlert alert) {
        assertThat(SourceTree.path("config/release/share/prometheus/leme.rules.yml"))
                .content()
                .contains("- alert: " + alert.rule + "\n");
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
        return text(setup, conditions, alarms, 0);
    }

    private static String text(
            ClusterSetup setup, String conditions, List<RaisedAlarm> alarms, long backupSeconds) {
        List<MemberHealth> members = new ArrayList<>();
        List.of(conditions.split(" ")).forEach(each -> members.add(member(members.size(), each)));
        var store =
                new StoreHealth(
                        "main", members, conditions.contains("leads"), 1, alarms, null, List.of());
        var facts =
                new StatusReport(
                        List.of(store),
                        List.of(),
                        new StatusReport.Backups(backupSeconds, !conditions.contains("keyless")),
                        List.of());
        var bytes = new ByteArrayOutputStream();
        var out = new Output(bytes, false);
        new StatusText(out, Clock.fixed(NOW, ZoneOffset.UTC))
                .print(StatusDiagnosis.of(facts, new Remedies(setup, "dir"), NOW));
        out.flush();
        return bytes.toString(StandardCharsets.UTF_8);
    }

    private static MemberHealth member(int id, String condition) {
        Instant expiry = NOW.plus(Duration.ofDays(condition.equals("expires") ? 1 : 100));
        boolean isOld = condition.startsWith("old");
        List<BrokenLink> links =
                condition.contains(">")
                        ? List.of(new BrokenLink(condition.substring(0, 1), condition.substring(2)))
                        : List.of();
        var status =
                new MemberFigures(
                        !condition.equals("cut"),
                        condition.equals("lags") ? 20_000 : 0,
                        condition.equals("full") ? 95 : 85,
                        new DiskFigures(100, 0.001, condition.equals("crowded")),
                        condition.startsWith("archive")
                                ? new ArchiveFigures(
                                        switch (condition) {
                                            case "archive-empty" -> 0;
                                            case "archive-stale" -> NOW.getEpochSecond() - 60;
                                            default -> NOW.getEpochSecond();
                                        },
                                        condition.equals("archives") ? 60 : 0,
                                        !condition.equals("archive-broken"))
                                : null,
                        new Expiry("pki/ca.crt", expiry.getEpochSecond()),
                        isOld ? "0.5 or earlier" : "new",
                        isOld ? null : links);
        RaftRole role =
                Map.of(
                                "leads",
                                RaftRole.LEADER,
                                "old-leads",
                                RaftRole.LEADER,
                                "learns",
                                RaftRole.LEARNER)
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
