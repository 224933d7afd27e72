package io.leme.controllers.daemonset;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.ClusterFixture;
import io.leme.controllers.informer.ControllerContext;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import java.util.List;
import java.util.stream.Collectors;

/// Runs the controller, with a set `agent` and the nodes `a`, `b` and `c`.
abstract class DaemonSetFixture extends ClusterFixture {
    /// @param spec more fields of the spec
    protected ControllerContext startWithSet(String spec) {
        List.of("a", "b", "c").forEach(this::createNode);
        ControllerContext context = run(DaemonSetController::register);
        ObjectNode set =
                yaml(
                        """
                        metadata: {name: agent, namespace: default}
                        spec:
                          selector: {matchLabels: {app: agent}}
                          template:
                            metadata: {labels: {app: agent}}
                            spec: {containers: [{name: c, image: v1}]}
                        """);
        set.withObjectProperty("spec").setAll(yaml(spec));
        admin.create(ApiKind.DAEMON_SET, set);
        settle();
        return context;
    }

    protected void createNode(String name) {
        create(ApiKind.NODE, "metadata: {name: %s, labels: {name: %s}}".formatted(name, name));
    }

    protected void taint(String node, String key, String effect) {
        patch(ApiKind.NODE, node, "spec: {taints: [{key: %s, effect: %s}]}".formatted(key, effect));
    }

    /// The pods that exist now.
    protected void makeReady() {
        list(ApiKind.POD).stream()
                .filter(pod -> !pod.asPod().isReady())
                .forEach(pod -> setReady(pod.name(), true));
    }

    protected void changePodSpec(String spec) {
        patch(ApiKind.DAEMON_SET, "agent", "spec: {template: {spec: " + spec + "}}");
    }

    protected void setImage(String image) {
        changePodSpec("{containers: [{name: c, image: " + image + "}]}");
    }

    /// The node and image of each pod, as in `a:v1 b:v2`.
    protected String pods() {
        return list(ApiKind.POD).stream()
                .map(pod ->
                        DaemonTemplate.targetNode(pod)
                                + ":"
                                + pod.spec().at("/containers/0/image").asText())
                .sorted()
                .collect(Collectors.joining(" "));
    }

    protected KubeObject podOn(String node) {
        return list(ApiKind.POD).stream()
                .filter(pod -> DaemonTemplate.targetNode(pod).equals(node))
                .findFirst()
                .orElseThrow();
    }

    protected int status(String field) {
        return get(ApiKind.DAEMON_SET, "agent").status().path(field).asInt();
    }
}
