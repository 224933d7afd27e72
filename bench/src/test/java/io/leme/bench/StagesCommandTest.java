package io.leme.bench;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.bench.command.BenchCommands;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StagesCommandTest {
    @TempDir private Path root;

    @Test
    @Tag("process")
    void anInterruptionAlsoKillsWhatTheBenchmarkHasStarted() throws IOException {
        Process parent =
                new ProcessBuilder("sh", "-c", "sh -c 'sleep 600; read line'; read line").start();
        try {
            eventually(() -> parent.descendants().count() == 2);
            List<ProcessHandle> started = parent.descendants().toList();

            StagesCommand.killDescendants(parent.toHandle());

            assertThat(started).noneMatch(ProcessHandle::isAlive);
        } finally {
            parent.destroyForcibly();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    '' | no known stage
                    [{"benchmark":"x"}] | no known stage
                    stage time | not one JSON document
                    {"stages":{"log": | not one JSON document
                    {} {} | not one JSON document
                    {"stages":{"log":{"micros":1}}} | missing
                    {"stages":{"log":{"micros":0,"errorMicros":0,"allocatedBytes":0}}} | range
                    """)
    void refusesABadBaselineBeforeTheRun(String content, String reason) throws IOException {
        assertRefused(reason, "--baseline=" + Files.writeString(root.resolve("file"), content));
    }

    @Test
    void refusesBadFlagsBeforeTheRun() throws IOException {
        assertRefused("readable file", "--baseline=" + root.resolve("absent"));
        assertRefused("not one of", "--stages=other");
        assertRefused("not between", "--duration=0s");
        assertRefused("not between", "--warm-up=-1s");
        assertRefused("can be written", "--output-dir=" + Files.createFile(root.resolve("file")));
    }

    private void assertRefused(String reason, String flag) {
        Path output = root.resolve("output");
        var line =
                CommandLine.parse(
                                BenchCommands.BENCH,
                                List.of("stages", "--output-dir=" + output, flag))
                        .check();

        assertThatThrownBy(new StagesCommand(line)::run)
                .isInstanceOf(UsageException.class)
                .hasMessageContaining(reason);
        assertThat(output).doesNotExist();
    }
}
