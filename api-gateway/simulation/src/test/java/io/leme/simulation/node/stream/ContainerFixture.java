package io.leme.simulation.node.stream;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.leme.gateway.http.request.Query;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.PodLogOptions;
import io.leme.simulation.node.stream.shell.Stdio;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/// The simulated containers of one pod, which a test sets. Annotations are written into the pod.
abstract class ContainerFixture {
    static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final YAMLMapper YAML = new YAMLMapper();

    Instant now = START;
    boolean deleted;
    ObjectNode pod;
    final SimulatedContainers containers = new SimulatedContainers(new OnePod(), () -> now);

    private final class OnePod implements SimulatedPods {
        @Override
        public Optional<ObjectNode> find(NamespacedName name) {
            return deleted ? Optional.empty() : Optional.of(pod);
        }

        @Override
        public void annotate(ObjectMeta meta, Map<String, String> annotations) {
            annotations.forEach(pod.withObject("/metadata/annotations")::put);
        }
    }

    static ObjectNode yaml(String text) {
        try {
            return (ObjectNode) YAML.readTree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void annotate(String topic, String text) {
        pod = pod.deepCopy();
        pod.withObject("/metadata/annotations").put("simulation.leme.io/" + topic, text);
    }

    InputStream openLog(String query) {
        return containers.log(pod, "main", PodLogOptions.parse(Query.parse(query), "web"));
    }

    static Stdio stdio(String input, OutputStream out, boolean tty) {
        return new Stdio(
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)), out, out, tty);
    }
}
