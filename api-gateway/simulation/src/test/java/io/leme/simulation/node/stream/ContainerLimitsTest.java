package io.leme.simulation.node.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.simulation.node.stream.shell.Stdio;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The ends of logs, and the memory of logs and shells.
class ContainerLimitsTest extends ContainerFixture {
    private static final String RUNNING = "running: {startedAt: '" + START + "'}";

    private void setPod(String state, String logs) {
        String text =
                """
                metadata: {name: web, namespace: default, uid: u}
                spec: {containers: [{name: main, image: app}]}
                status: {containerStatuses: [{name: main, state: {%s}}]}
                """
                        .formatted(state);
        pod = yaml(text);
        annotate("logs", logs);
    }

    /// Both outputs, and then the exit code.
    private String sh(String script) throws IOException, InterruptedException {
        var out = new ByteArrayOutputStream();
        var stdio = new Stdio(InputStream.nullInputStream(), out, out, false);
        int code = containers.exec(pod, "main", List.of("sh", "-c", script), stdio);
        return out.toString(StandardCharsets.UTF_8) + code;
    }

    @Test
    void aLogHasTheLinesOfTheSecondInWhichItsRunEnded() {
        setPod(
                "terminated: {startedAt: '%s', finishedAt: '%1$s'}".formatted(START),
                "a\n+500ms done\n+1s never\n");

        assertThat(openLog("")).hasContent("a\ndone\n");
    }

    @Test
    void aContainerThatEndedBeforeItsStartHasNoLog() {
        setPod("terminated: {exitCode: 137, reason: ContainerStatusUnknown}", "a\n");

        assertThatThrownBy(() -> openLog(""))
                .hasMessage("container \"main\" in pod \"web\" is terminated");
    }

    @Test
    void aLongLogIsProducedInPieces() throws IOException {
        setPod(RUNNING, "\n".repeat(5000));
        InputStream log = openLog("timestamps=true&tailLines=4000");

        int first = log.read(new byte[1 << 20]);

        assertThat(first).isLessThan(20_000);
        assertThat(first + log.readAllBytes().length).isEqualTo(4000 * 32);
    }

    @Test
    void emptyWordsCountTowardsTheLengthOfACommand() throws Exception {
        setPod(RUNNING, "");

        assertThat(sh("true" + " ''".repeat(20_000))).contains("Argument list too long");
    }

    @Test
    void scriptsAndVariablesTakeTheMemoryOfPipesUntilTheirShellEnds() throws Exception {
        setPod(RUNNING, "");
        // The file f has 1 MiB, and all commands together may buffer 24.
        sh("echo '#' > f;" + "cat f f > f;".repeat(19));
        String nearlyAll = "cat" + " f".repeat(23) + " | true; exit";
        String variables = "A=x;" + "A=$A$A;".repeat(16) + "B=$A;".repeat(12);

        assertThat(sh(variables + nearlyAll)).contains("No space left");
        assertThat(sh("echo '" + nearlyAll + "' | cat - f > g; sh g")).contains("No space left");
        assertThat(sh(nearlyAll)).isEqualTo("0");
    }
}
