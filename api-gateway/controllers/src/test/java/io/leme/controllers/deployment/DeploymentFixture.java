package io.leme.controllers.deployment;

import io.leme.controllers.ClusterFixture;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.replicaset.ReplicaSetController;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import org.junit.jupiter.api.BeforeEach;

/// Runs the controllers of Deployments and ReplicaSets, for a Deployment `web`.
abstract class DeploymentFixture extends ClusterFixture {
    ControllerContext running;

    @BeforeEach
    void start() {
        run(ReplicaSetController::register);
        running = run(DeploymentController::register);
    }

    void deploy(String spec) {
        createOwner(ApiKind.DEPLOYMENT, spec);
    }

    void createOwner(ApiKind kind, String spec) {
        create(
                kind,
                """
                metadata: {name: web}
                spec: {%s, selector: {matchLabels: {app: web}}, template:
                  {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: v1}]}}}
                """
                        .formatted(spec));
    }

    void change(String spec) {
        patch(ApiKind.DEPLOYMENT, "web", "spec: {" + spec + "}");
    }

    void setImage(String image) {
        change("template: {spec: {containers: [{name: c, image: " + image + "}]}}");
    }

    KubeObject web() {
        return get(ApiKind.DEPLOYMENT, "web");
    }
}
