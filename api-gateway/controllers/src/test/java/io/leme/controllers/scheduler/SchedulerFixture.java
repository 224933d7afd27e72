package io.leme.controllers.scheduler;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.ClusterFixture;
import io.leme.controllers.informer.ControllerContext;
import io.leme.machinery.apiclient.ApiKind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;

/// A running scheduler, and short ways to write nodes and pods.
abstract class SchedulerFixture extends ClusterFixture {
    private static final String ROOMY = "cpu: 4, memory: 8Gi, pods: 110";

    private final List<ControllerContext> running = new ArrayList<>();

    @BeforeEach
    final void startScheduler() {
        running.add(run(Scheduler::register));
    }

    final void stopScheduler() {
        running.removeLast().close();
    }

    /// @param labels the inside of a YAML map; the label of the host name is added
    final void node(String name, String labels) {
        node(name, labels, ROOMY);
    }

    final void node(String name, String labels, String allocatable) {
        create(
                ApiKind.NODE,
                """
                metadata: {name: %s, labels: {kubernetes.io/hostname: %1$s, %s}}
                status: {capacity: {%s}, allocatable: {%3$s}}
                """
                        .formatted(name, labels, allocatable));
    }

    /// A pod whose label `app` is its name without the digits at the end.
    ///
    /// @param spec YAML of the fields of the spec; a container is added unless it has some
    final void pod(String name, String spec) {
        ObjectNode pod = ApiKind.POD.newObject("default", name);
        pod.withObject("/metadata/labels").put("app", name.replaceAll("\\d+$", ""));
        ObjectNode fields = yaml("{containers: [{name: main, image: web}]}");
        pod.set("spec", spec.isEmpty() ? fields : fields.setAll(yaml(spec)));
        create(ApiKind.POD, pod.toString());
    }

    /// The field `containers` with these requests, as a line of a spec.
    static String requests(String amounts) {
        return "containers: [{name: main, image: web, resources: {requests: {%s}}}]\n"
                .formatted(amounts);
    }

    /// The field `affinity` with one required term about the pods of an app on the same node.
    static String required(String kind, String app, String more) {
        return """
        affinity:
          %s:
            requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname,
               labelSelector: {matchLabels: {app: %s}}, %s}
        """
                .formatted(kind, app, more);
    }

    final String nodeOf(String pod) {
        return get(ApiKind.POD, pod).asPod().nodeName();
    }

    final List<String> nodesOfAllPods() {
        return list(ApiKind.POD).stream().map(each -> each.asPod().nodeName()).toList();
    }

    final JsonNode scheduledCondition(String pod) {
        return get(ApiKind.POD, pod).condition("PodScheduled").json();
    }

    final String whyPending(String pod) {
        return scheduledCondition(pod).path("message").asText();
    }
}
