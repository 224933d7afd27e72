package io.leme.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.bench.command.BenchCommands;
import io.leme.bench.compare.Scenario;
import io.leme.common.cli.CommandLine;
import io.leme.testbed.report.TextTable;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ManualCommandTest {
    private final CommandLine line =
            CommandLine.parse(
                            BenchCommands.BENCH,
                            List.of(
                                    "manual",
                                    "--etcd=/my bin/etcd",
                                    "--kubeconfig=file",
                                    "--start-with=exec ./kube.sh"))
                    .check();

    @ParameterizedTest
    @EnumSource
    void everyTableIsInTheHelpAndHasValidCommands(ManualCommand.Table table) {
        assertThat(line.flag("--tables").help())
                .containsIgnoringCase(table.name().replace('_', '-'));
        for (List<String> words : new ManualCommand(line).commands(table)) {
            CommandLine command = CommandLine.parse(BenchCommands.BENCH, words).check();

            assertThat(command.declares("--temp-dir")).isTrue();
            if (words.getFirst().equals("compare")) {
                assertThat(Scenario.parseAll(command.list("--scenarios"))).isNotEmpty();
                assertThat(command.all("--etcd")).containsExactly("etcd=/my bin/etcd");
            }
        }
    }

    @Test
    void theGatewayIsComparedWithTheGivenServer() {
        assertThat(new ManualCommand(line).commands(ManualCommand.Table.GATEWAY))
                .allSatisfy(words ->
                        assertThat(words)
                                .contains("--kubeconfig=file", "--start-with=exec ./kube.sh"));
    }

    @Test
    void aCommandThatFailsIsReportedAndTheNextOneRuns() throws Exception {
        var words = List.of("manual", "--etcd=false", "--tables=standby");
        var manual = new ManualCommand(CommandLine.parse(BenchCommands.BENCH, words).check());
        try {
            assertThat(BenchLines.output(1, manual::run))
                    .containsSubsequence(
                            "## standby",
                            "leme bench follow --etcd false",
                            "! not measured: --etcd",
                            "leme bench follow --etcd false",
                            "! not measured: --etcd");
        } finally {
            System.clearProperty(TextTable.MARKDOWN_PROPERTY);
        }
    }
}
