package io.leme.controllers.nodelifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.ClusterFixture;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.view.Condition;

/// Plays the kubelets.
abstract class NodeLifecycleFixture extends ClusterFixture {
    protected void createNode(String name) {
        create(
                ApiKind.NODE,
                "{metadata: {name: %s}, status: {conditions: [{type: Ready, status: 'True'}]}}"
                        .formatted(name));
    }

    /// @param spec more fields of the spec, without braces
    protected void createPod(String name, String spec) {
        create(
                ApiKind.POD,
                "{metadata: {name: %s}, spec: {containers: [{name: c, image: i}], %s}}"
                        .formatted(name, spec));
    }

    protected void post(String node, String condition, String status) {
        patchStatus(
                ApiKind.NODE,
                node,
                "conditions: [{type: %s, status: '%s'}]".formatted(condition, status));
    }

    protected void setTaints(String node, String taints) {
        patch(ApiKind.NODE, node, "spec: {taints: [" + taints + "]}");
    }

    protected String disruptionReason(String pod) {
        JsonNode status = get(ApiKind.POD, pod).status();
        return Condition.find(status, "DisruptionTarget").reason();
    }
}
