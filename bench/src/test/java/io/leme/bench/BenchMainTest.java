package io.leme.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.bench.command.BenchCommands;
import io.leme.bench.verify.matrix.MatrixFault;
import io.leme.common.cli.CommandLine;
import io.leme.testbed.fault.FaultKind;
import io.leme.testbed.fault.GatewayFaultKind;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BenchMainTest {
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
