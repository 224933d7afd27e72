package io.leme.simulation.node.stream;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.simulation.node.stream.shell.ContainerFiles;
import io.leme.simulation.node.stream.shell.ShellClock;
import io.leme.simulation.node.stream.shell.ShellMachine;
import io.leme.simulation.node.stream.shell.WrittenFiles;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The environment of a shell, from the spec and the annotations of its container.
record AnnotatedMachine(PodContainer container, ContainerFiles files, ShellClock clock)
        implements ShellMachine {
    private static final int MAX_EXIT_CODE = 255;

    static AnnotatedMachine of(PodContainer container, WrittenFiles written, ShellClock clock) {
        Map<String, String> given = new HashMap<>();
        given.put("/etc/hostname", container.hostname() + "\n");
        container
                .annotation("files")
                .map(StreamAnnotation::map)
                .ifPresent(map ->
                        map.forEachEntry(
                                (path, text) -> given.put(path, StreamAnnotation.text(text))));
        return new AnnotatedMachine(
                container, new ContainerFiles(given, written, container.runId()), clock);
    }

    @Override
    public String hostname() {
        return container.hostname();
    }

    @Override
    public Map<String, String> environment() {
        return ContainerEnvironment.of(container);
    }

    @Override
    public String workingDirectory() {
        return container.spec().path("workingDir").asText("/");
    }

    @Override
    public Optional<Output> answer(String commandLine) {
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
}
