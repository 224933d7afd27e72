package io.leme.simulation.node.stream;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.simulation.node.pod.VariableExpansion;
import io.leme.simulation.node.stream.shell.ContainerFiles;
import io.leme.simulation.node.stream.shell.ShellClock;
import io.leme.simulation.node.stream.shell.ShellMachine;
import io.leme.simulation.node.stream.shell.ShellMachine.Output;
import io.leme.simulation.node.stream.shell.WrittenFiles;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The environment of a container's commands, from its spec and annotations. It has the variables
/// with a value or from a field of the pod, the files, and the answers to commands.
final class ContainerEnvironment {
    private static final int MAX_EXIT_CODE = 255;

    /// Those of the spec. A reference can't name the others, because a kubelet does not know them.
    private final Map<String, String> declared = new LinkedHashMap<>();

    private final VariableExpansion expansion = new VariableExpansion();

    private ContainerEnvironment(PodContainer container) {
        for (JsonNode each : container.spec().path("env")) {
            String name = each.path("name").asText();
            String field = each.at("/valueFrom/fieldRef/fieldPath").asText("");
            if (!field.isEmpty()) {
                declared.put(name, VariableExpansion.field(container.pod(), field));
            } else if (!each.has("valueFrom")) {
                declared.put(name, expand(each.path("value").asText("")));
            }
        }
    }

    /// The container as a shell sees it.
    static ShellMachine forShell(PodContainer container, WrittenFiles written, ShellClock clock) {
        Map<String, String> given = new HashMap<>();
        given.put("/etc/hostname", container.hostname() + "\n");
        container
                .annotation("files")
                .map(StreamAnnotation::map)
                .ifPresent(map ->
                        map.forEachEntry(
                                (path, text) -> given.put(path, StreamAnnotation.text(text))));
        return new ShellMachine(
                container.hostname(),
                variables(container),
                container.spec().path("workingDir").asText("/"),
                new ContainerFiles(given, written, container.runId()),
                commandLine -> answer(container, commandLine),
                clock);
    }

    private static Optional<Output> answer(PodContainer container, String commandLine) {
        return container
                .annotation("exec")
                .flatMap(annotation ->
                        StreamAnnotation.match(annotation.map(), List.of(commandLine))
                                .map(found -> output(annotation, found)));
    }

    private static Output output(StreamAnnotation annotation, JsonNode found) {
        JsonNode answer = annotation.answer(found, List.of("stdout", "stderr", "exitCode"));
        return new Output(
                StreamAnnotation.text(answer.path("stdout")),
                StreamAnnotation.text(answer.path("stderr")),
                annotation.number(answer, "exitCode", 0, MAX_EXIT_CODE).orElse(0));
    }

    private static Map<String, String> variables(PodContainer container) {
        Map<String, String> variables = new LinkedHashMap<>();
        variables.put("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
        variables.put("HOSTNAME", container.hostname());
        variables.put("HOME", "/root");
        variables.putAll(new ContainerEnvironment(container).declared);
        return variables;
    }

    /// `command` and `args`, with their references to variables replaced.
    static List<String> expandedCommand(PodContainer container) {
        return container.command().stream()
                .map(new ContainerEnvironment(container)::expand)
                .toList();
    }

    /// Replaces `$(NAME)` with an earlier variable.
    private String expand(String value) {
        return expansion.expand(value, name -> Optional.ofNullable(declared.get(name)));
    }
}
