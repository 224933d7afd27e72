package io.leme.simulation.node.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.meta.ObjectMeta;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// How the command of a container is read, and how its shell ends it.
class ContainerCommandTest extends ContainerFixture {

    @Test
    void referencesAreReplacedOnlyWithTheVariablesOfTheSpec() {
        setContainer(
                "main",
                """
                command: [echo, '$(B)'], args: ['$$(A)', '$(HOME)'],
                env: [{name: A, value: a}, {name: B, value: '$(A)$(PATH)'}]
                """);

        assertThat(openLog("")).hasContent("a$(PATH) $(A) $(HOME)\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-o, pipefail, -ec", "-euo, pipefail, -c"})
    void theValueOfAShellOptionIsNotTakenForTheScript(String options) {
        setContainer("main", "command: [bash, %s, 'echo a; false; echo b']".formatted(options));

        assertThat(openLog("")).hasContent("a\n");
    }

    @Test
    void aShellEndsTheOnlyContainerAlsoIfItsNameIsLong() throws Exception {
        String name = "a".repeat(54);
        setContainer(name, "stdin: true, stdinOnce: true");
        var output = OutputStream.nullOutputStream();

        containers.attach(pod, name, stdio("exit 5\n", output, false));

        assertThat(ObjectMeta.of(pod).annotations())
                .isEqualTo(
                        Map.of(
                                "simulation.leme.io/run-for." + name,
                                "0s",
                                "simulation.leme.io/exit-code",
                                "5"));
    }

    @Test
    void aScriptThatReadsItsInputRunsWhenAClientAttaches() throws Exception {
        setContainer("main", "stdin: true, stdinOnce: true, args: [sh, -c, 'cat && echo x']");
        var output = new ByteArrayOutputStream();

        assertThat(openLog("")).hasContent("Started simulated container main with image app\n");
        containers.attach(pod, "main", stdio("hi\n", output, false));

        assertThat(output.toString(StandardCharsets.UTF_8)).isEqualTo("hi\nx\n");
        assertThat(ObjectMeta.of(pod).annotations())
                .containsEntry("simulation.leme.io/exit-code.main", "0");
    }

    private void setContainer(String name, String fields) {
        String text =
                """
                {metadata: {name: web, namespace: default, uid: u},
                 spec: {restartPolicy: Never, containers: [{name: %s, image: app, %s}]},
                 status: {containerStatuses: [{name: %1$s, state: {running: {startedAt: '%s'}}}]}}
                """
                        .formatted(name, fields, START);
        pod = yaml(text);
    }
}
