package io.leme.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.bench.command.BenchCommands;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.UsageException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrowthCommandTest {
    @Test
    void theHelpListsEveryRow() {
        assertThat(line("growth").flag("--rows").help()).contains(GrowthCommand.rowNames());
    }

    @ParameterizedTest
    @CsvSource({
        "--rows=puts,puts is not one of",
        "--scale=0,from 1 to",
        "--kubeconfig=a,--start-with"
    })
    void wrongFlagsAreRejected(String flag, String complaint) {
        assertThatThrownBy(new GrowthCommand(line("growth", flag))::run)
                .isInstanceOf(UsageException.class)
                .hasMessageContaining(complaint);
    }

    private static CommandLine line(String... words) {
        return CommandLine.parse(BenchCommands.BENCH, List.of(words)).check();
    }
}
