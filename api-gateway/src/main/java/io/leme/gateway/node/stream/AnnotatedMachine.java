package io.leme.gateway.node.stream;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.node.stream.shell.ContainerFiles;
import io.leme.gateway.node.stream.shell.ShellMachine;
import io.leme.gateway.node.stream.shell.WrittenFiles;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A running container as its shell sees it.
record AnnotatedMachine(PodContainer container, ContainerFiles files, CurrentPods pods)
        implements ShellMachine {
    private static final int MAX_EXIT_CODE = 255;

    static AnnotatedMachine of(PodContainer container, WrittenFiles written, CurrentPods pods) {
        Map<String, String> given = new HashMap<>();
        given.put("/etc/hostname", container.hostname() + "\n");
        container
                .annotation("files")
                .map(StreamAnnotation::map)
                .ifPresent(map ->
                        map.forEachEntry(
                                (path, text) -> given.put(path, StreamAnnotation.text(text))));
        return new AnnotatedMachine(
                container, new ContainerFiles(given, written, container.runId()), pods);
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

    @Override
    public Instant now() {
        return pods.clock().instant();
    }

    @Override
    public boolean isRunning() {
        return pods.isStillRunning(container);
    }

    @Override
    public void sleep(Duration time) throws InterruptedException {
        Instant end = now().plus(time);
        while (now().isBefore(end) && isRunning()) {
            Thread.sleep(CurrentPods.POLL_INTERVAL);
        }
    }
}
