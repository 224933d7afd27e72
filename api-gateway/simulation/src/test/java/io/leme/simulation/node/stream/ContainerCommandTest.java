package io.leme.simulation.node.stream;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.leme.gateway.http.request.Query;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.PodLogOptions;
import io.leme.simulation.node.stream.shell.Stdio;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// How the command of a container is read, and how its shell ends it.
class ContainerCommandTest {
    private static final String START = "2026-01-01T00:00:00Z";

    private final Map<String, String> annotated = new HashMap<>();
    private ObjectNode pod = JsonNodeFactory.instance.objectNode();
    private final SimulatedContainers containers =
            new SimulatedContainers(new OnePod(), InstantSource.fixed(Instant.parse(START)));

    private final class OnePod implements SimulatedPods {
        @Override
        public Optional<ObjectNode> find(NamespacedName name) {
            return Optional.of(pod);
        }

        @Override
        public void annotate(ObjectMeta meta, Map<String, String> annotations) {
            annotated.putAll(annotations);
        }
    }

    @Test
    void referencesAreReplacedOnlyWithTheVariablesOfTheSpec() throws IOException {
        setContainer(
                "main",
                """
                command: [echo, '$(B)'], args: ['$$(A)', '$(HOME)'],
                env: [{name: A, value: a}, {name: B, value: '$(A)$(PATH)'}]
                """);

        assertThat(log()).hasContent("a$(PATH) $(A) $(HOME)\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-o, pipefail, -ec", "-euo, pipefail, -c"})
    void theValueOfAShellOptionIsNotTakenForTheScript(String options) throws IOException {
        setContainer("main", "command: [bash, %s, 'echo a; false; echo b']".formatted(options));

        assertThat(log()).hasContent("a\n");
    }

    @Test
    void aShellEndsTheOnlyContainerAlsoIfItsNameIsLong() throws Exception {
        String name = "a".repeat(54);
        setContainer(name, "stdin: true, stdinOnce: true");
        var input = new ByteArrayInputStream("exit 5\n".getBytes(StandardCharsets.UTF_8));
        var output = OutputStream.nullOutputStream();

        containers.attach(pod, name, new Stdio(input, output, output, false));

        assertThat(annotated)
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
        var input = new ByteArrayInputStream("hi\n".getBytes(StandardCharsets.UTF_8));
        var output = new ByteArrayOutputStream();

        assertThat(log()).hasContent("Started simulated container main with image app\n");
        containers.attach(pod, "main", new Stdio(input, output, output, false));

        assertThat(output.toString(StandardCharsets.UTF_8)).isEqualTo("hi\nx\n");
        assertThat(annotated).containsEntry("simulation.leme.io/exit-code.main", "0");
    }

    private void setContainer(String name, String fields) throws IOException {
        String text =
                """
                {metadata: {name: web, namespace: default, uid: u},
                 spec: {restartPolicy: Never, containers: [{name: %s, image: app, %s}]},
                 status: {containerStatuses: [{name: %1$s, state: {running: {startedAt: '%s'}}}]}}
                """
                        .formatted(name, fields, START);
        pod = (ObjectNode) new YAMLMapper().readTree(text);
    }

    private InputStream log() {
        return containers.log(pod, "main", PodLogOptions.parse(Query.parse(""), "web"));
    }
}
