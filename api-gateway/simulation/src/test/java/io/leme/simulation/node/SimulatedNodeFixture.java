package io.leme.simulation.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.ClusterFixture;
import io.leme.controllers.informer.ControllerContext;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.simulation.config.NetworkSettings;
import io.leme.simulation.config.SimulationSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;

/// A cluster with the simulated nodes `node-1` and `node-2`, and nothing else running.
abstract class SimulatedNodeFixture extends ClusterFixture {
    private @Nullable ControllerContext running;

    @BeforeEach
    final void startTwoNodes() {
        restart(2, Duration.ZERO);
    }

    final void stopNodes() {
        if (running != null) {
            running.close();
        }
    }

    final void restart(int nodes, Duration startDelay) {
        stopNodes();
        var settings =
                new SimulationSettings(
                        nodes, startDelay, 1, Optional.empty(), false, NetworkSettings.STANDARD);
        running = run(context -> SimulatedNodes.register(context, settings));
    }

    /// Creates a pod on `node-1` that has the container `app`, unless the spec says otherwise.
    ///
    /// @param stages annotations without their prefix, as `name: value, ...`
    /// @param spec fields of the spec, as `name: value, ...`
    final void pod(String name, String stages, String spec) {
        ObjectNode pod =
                yaml("{spec: {nodeName: node-1, containers: [{name: app, image: 'app:1'}]}}");
        pod.setAll(annotations(stages));
        pod.withObjectProperty("metadata").put("name", name);
        pod.withObjectProperty("spec").setAll(yaml("{" + spec + "}"));
        create(ApiKind.POD, pod.toString());
    }

    final void annotate(ApiKind kind, String name, String stages) {
        patch(kind, name, annotations(stages).toString());
    }

    static ObjectNode annotations(String stages) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        ObjectNode all = object.withObject("/metadata/annotations");
        for (Map.Entry<String, JsonNode> each : yaml("{" + stages + "}").properties()) {
            JsonNode value = each.getValue();
            all.put("simulation.leme.io/" + each.getKey(), value.isNull() ? null : value.asText());
        }
        return object;
    }

    /// A field of the status of a pod, by its JSON pointer.
    final String status(String pod, String pointer) {
        return get(ApiKind.POD, pod).status().at(pointer).asText();
    }

    /// The pod in one line: its phase, `Ready` if it is, and for each container its state and
    /// restarts.
    final String summary(String name) {
        KubeObject pod = get(ApiKind.POD, name);
        var line =
                new StringBuilder(
                        pod.status().path("phase").asText("")
                                + (pod.asPod().isReady() ? " Ready" : ""));
        for (String list : List.of("initContainer", "container", "ephemeralContainer")) {
            for (JsonNode each : pod.status().path(list + "Statuses")) {
                JsonNode ended = each.at("/state/terminated");
                line.append(" ").append(each.path("name").asText()).append("=");
                line.append(
                        ended.isObject()
                                ? ended.path("reason").asText() + ":" + ended.path("exitCode")
                                : each.at("/state/waiting/reason").asText("running"));
                int restarts = each.path("restartCount").asInt();
                line.append(restarts == 0 ? "" : "*" + restarts);
            }
        }
        return line.toString();
    }

    /// Checks that the pod changes from one summary to another after exactly this time.
    final void assertChange(String pod, String before, long millis, String after) {
        advance(Duration.ofMillis(millis - 1));
        assertThat(summary(pod)).isEqualTo(before);
        advance(Duration.ofMillis(1));
        assertThat(summary(pod)).isEqualTo(after);
    }
}
