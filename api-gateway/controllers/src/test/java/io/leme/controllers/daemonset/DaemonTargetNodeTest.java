package io.leme.controllers.daemonset;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class DaemonTargetNodeTest extends DaemonSetFixture {
    @Test
    void aPodToWhichAWebhookHasAddedAnAffinityTermCountsForItsNode() {
        startWithSet("{}").close();
        KubeObject original = podOn("a");
        admin.deleteNow(original);
        ObjectNode mutated = original.copy();
        mutated.withObject("/metadata").remove(List.of("uid", "resourceVersion"));
        mutated.withArray(
                        "/spec/affinity/nodeAffinity"
                                + "/requiredDuringSchedulingIgnoredDuringExecution"
                                + "/nodeSelectorTerms")
                .add(yaml("matchExpressions: [{key: pool, operator: Exists}]"));
        create(ApiKind.POD, mutated.toString());

        run(DaemonSetController::register);
        assertThat(pods()).isEqualTo("a:v1 b:v1 c:v1");
    }
}
