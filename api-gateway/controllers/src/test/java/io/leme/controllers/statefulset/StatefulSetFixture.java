package io.leme.controllers.statefulset;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.ClusterFixture;
import io.leme.controllers.informer.ControllerContext;
import io.leme.machinery.apiclient.ApiKind;
import java.util.List;

/// Runs the controller, with a set `web` whose pods have one claim `data`.
abstract class StatefulSetFixture extends ClusterFixture {
    /// @param spec more fields of the spec
    protected void createSet(String spec) {
        ObjectNode set =
                yaml(
                        """
                        metadata: {name: web, namespace: default}
                        spec:
                          serviceName: peers
                          selector: {matchLabels: {app: web}}
                          template:
                            metadata: {labels: {app: web}}
                            spec: {containers: [{name: c, image: v1}]}
                          volumeClaimTemplates:
                          - metadata: {name: data, labels: {tier: fast}}
                            spec:
                              accessModes: [ReadWriteOnce]
                              resources: {requests: {storage: 1Gi}}
                        """);
        set.withObjectProperty("spec").setAll(yaml(spec));
        admin.create(ApiKind.STATEFUL_SET, set);
        settle();
    }

    protected ControllerContext start() {
        return run(StatefulSetController::register);
    }

    protected void startWithReadySet(String spec) {
        start();
        createSet(spec);
        makeAllReady();
    }

    protected void changeSpec(String spec) {
        patch(ApiKind.STATEFUL_SET, "web", "spec: " + spec);
    }

    protected void setImage(String image) {
        changeSpec("{template: {spec: {containers: [{name: c, image: " + image + "}]}}}");
    }

    protected List<String> images() {
        return list(ApiKind.POD).stream()
                .map(pod -> pod.spec().at("/containers/0/image").asText())
                .toList();
    }

    protected JsonNode status() {
        return get(ApiKind.STATEFUL_SET, "web").status();
    }
}
