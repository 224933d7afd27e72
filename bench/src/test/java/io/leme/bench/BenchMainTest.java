package io.leme.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.bench.command.BenchCommands;
import io.leme.bench.verify.matrix.MatrixFault;
import io.leme.common.cli.CommandLine;
import io.leme.testbed.fault.FaultKind;
import io.leme.testbed.fault.GatewayFaultKind;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BenchMainTest {
    /// A usage error would have exit code 2.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "gateway --rounds=0",
                "gateway --pod-bytes=1",
                "gateway --scenarios=warm",
                "gateway --http=1.1 --streams=2",
                "gateway --server-pid=1",
                "cluster --nodes=0",
                "cluster --watched-percent=101",
                "cluster --server-pid=1",
                "overload --http=3",
                "overload --keys=0",
                "soak --kinds=0",
                "history --turnover=26",
                "history --warm-up=-1",
                "workloads --resets=-1",
                "workloads --resets=1 --kubeconfig=none"
            })
    void aValueThatCannotBeUsedIsNoUsageError(String words) {
        List<String> line = List.of(words.split(" "));

        assertThatThrownBy(() -> CommandLine.run(BenchCommands.BENCH, line, BenchMain::run))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("--");
    }

    @Test
    void allocationsAreMeasuredUnlessAnotherProfilerIsNamed() {
        assertThat(BenchMain.withAllocationRates(List.of("Range")))
                .containsExactly("Range", "-prof", "gc");
        assertThat(BenchMain.withAllocationRates(List.of("-prof", "stack")))
                .containsExactly("-prof", "stack");
    }

    @Test
    void theHelpOfVerifyListsEveryFault() {
        assertThat(faultsHelp("verify")).contains(names(FaultKind.values()));
        assertThat(faultsHelp("verify", "matrix")).contains(names(MatrixFault.values()));
        assertThat(faultsHelp("verify", "gateway")).contains(names(GatewayFaultKind.values()));
    }

    private static String faultsHelp(String... words) {
        return CommandLine.parse(BenchCommands.BENCH, List.of(words)).flag("--faults").help();
    }

    private static List<String> names(Object[] kinds) {
        return Stream.of(kinds).map(Object::toString).toList();
    }
}
