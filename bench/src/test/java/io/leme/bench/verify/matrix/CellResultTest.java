package io.leme.bench.verify.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CellResultTest {
    private static final ServiceLevel AT_THE_BARS = service(10_000, 2, true);
    private static final Aftermath WHOLE = new Aftermath.Whole();
    private static final Duration HOLD = Duration.ofSeconds(5);

    @Test
    void aCellPassesAtBothBars() {
        assertThat(cell(AT_THE_BARS, WHOLE).row())
                .isEqualTo("| pause | leader | 10.0 s | 2.0× | nothing | whole | passed |");
    }

    @Test
    void serviceBeyondABarIsAMiss() {
        assertThat(cell(service(10_001, 1, true), WHOLE).misses())
                .containsExactly("no service for over 10 s");
        assertThat(cell(service(0, 2.01, true), WHOLE).misses()).containsExactly("slow service");
        assertThat(cell(service(0, Double.NaN, true), WHOLE).misses())
                .containsExactly("slow service");
        assertThat(cell(service(0, 1, false), WHOLE).misses()).containsExactly("no steady service");
    }

    @Test
    void aStoppedVictimPassesOnlyWithACommand() {
        assertThat(cell(AT_THE_BARS, new Aftermath.NeedsCommand("etcdctl member remove")).misses())
                .isEmpty();
        assertThat(cell(AT_THE_BARS, new Aftermath.Broken("exits")).misses())
                .containsExactly("not whole");
    }

    @Test
    void aLossAndAFaultWithoutEffectAreMisses() {
        var cell =
                new CellResult(
                        MatrixFault.KILL,
                        VictimRole.LEADER,
                        false,
                        AT_THE_BARS,
                        List.of("the lease"),
                        WHOLE);

        assertThat(cell.misses()).containsExactly("the fault had no effect", "loss");
    }

    @Test
    void aFaultLastsUntilItsVerdictIsKnown() {
        assertThat(service(0, 1, true).isDecided(HOLD.minusMillis(1), HOLD)).isFalse();
        assertThat(service(0, 1, true).isDecided(HOLD, HOLD)).isTrue();
        assertThat(service(0, 3, true).isDecided(Duration.ofSeconds(12), HOLD)).isFalse();
        assertThat(service(0, 3, true).isDecided(Duration.ofSeconds(13), HOLD)).isTrue();
        assertThat(service(9000, 1, false).isDecided(Duration.ofSeconds(20), HOLD)).isFalse();
        assertThat(service(10_001, 1, false).isDecided(Duration.ofSeconds(11), HOLD)).isTrue();
    }

    @Test
    void theMatrixPassesOnlyIfCellsHaveRunAndNoneWasAborted() {
        var report = new MatrixReport();
        report.leaveOut(MatrixFault.FULL_DISK, "it needs root");
        assertThat(report.passed()).isFalse();

        report.add(cell(AT_THE_BARS, WHOLE));
        assertThat(report.passed()).isTrue();

        report.abort("kill-leader", "m1 has no status");
        assertThat(report.passed()).isFalse();
        assertThat(report.markdown())
                .contains(
                        "1 of 2 cells passed",
                        "full-disk, because it needs root",
                        "m1 has no status");
    }

    @Test
    void oneMissFailsTheMatrix() {
        var report = new MatrixReport();
        report.add(cell(AT_THE_BARS, WHOLE));
        report.add(cell(service(0, 3, true), WHOLE));

        assertThat(report.passed()).isFalse();
    }

    private static CellResult cell(ServiceLevel service, Aftermath aftermath) {
        return new CellResult(
                MatrixFault.PAUSE, VictimRole.LEADER, true, service, List.of(), aftermath);
    }

    private static ServiceLevel service(long outageMillis, double slowdown, boolean steady) {
        var outages =
                Map.of(
                        ServiceLevel.Client.WRITES,
                        Duration.ZERO,
                        ServiceLevel.Client.WATCH,
                        Duration.ofMillis(outageMillis));
        return new ServiceLevel(outages, slowdown, steady);
    }
}
