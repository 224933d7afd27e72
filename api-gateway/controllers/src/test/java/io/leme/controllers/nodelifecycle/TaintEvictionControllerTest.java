package io.leme.controllers.nodelifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TaintEvictionControllerTest extends NodeLifecycleFixture {
    private static final String TAINT = "{key: broken, effect: NoExecute}";
    private static final String TOLERATING =
            "nodeName: a, tolerations: [{operator: Exists, effect: NoExecute,"
                    + " tolerationSeconds: %s}]";

    @BeforeEach
    void startWithANode() {
        createNode("a");
        run(TaintEvictionController::register);
    }

    @Test
    void eachPodIsEvictedWhenItsTolerationEnds() {
        createPod("none", "nodeName: a");
        createPod("short", TOLERATING.formatted(300));
        createPod("longest", TOLERATING.formatted(Long.MAX_VALUE));
        createPod("endless", TOLERATING.formatted("null"));

        setTaints("a", TAINT);
        advanceSeconds(299);
        assertThat(evicted()).containsExactly("none");
        assertThat(disruptionReason("none")).isEqualTo("DeletionByTaintManager");
        assertThat(events("none"))
                .containsExactly("TaintManagerEviction: Marking for deletion Pod default/none");

        advanceSeconds(1);
        assertThat(evicted()).containsExactly("none", "short");
    }

    @Test
    void removingTheTaintCancelsTheEviction() {
        createPod("p", TOLERATING.formatted(10));
        setTaints("a", TAINT);
        advanceSeconds(9);

        setTaints("a", "");
        setTaints("a", TAINT);
        advanceSeconds(9);

        assertThat(evicted()).isEmpty();
        assertThat(events("p"))
                .containsExactly("TaintManagerEviction: Cancelling deletion of Pod default/p");
    }

    @Test
    void replacingOneTaintByAnotherDoesNotExtendTheToleration() {
        createPod("p", TOLERATING.formatted(10));
        setTaints("a", TAINT);
        advanceSeconds(9);

        setTaints("a", "{key: other, effect: NoExecute}");
        advanceSeconds(1);

        assertThat(evicted()).containsExactly("p");
    }

    @Test
    void aPodThatArrivesOnATaintedNodeIsEvictedAlsoAfterARefusal() {
        setTaints("a", TAINT);
        intercept(request -> {
            if (request instanceof ApiRequest.Delete) {
                throw ApiErrors.serviceUnavailable("down");
            }
        });
        createPod("p", "nodeName: a");
        assertThat(evicted()).isEmpty();

        intercept(_ -> {});
        advanceSeconds(1);
        assertThat(evicted()).containsExactly("p");
    }

    @Test
    void aPodOfAControllerIsNotEvictedInTheSecondOfItsCreation() {
        setTaints("a", TAINT);
        create(
                ApiKind.POD,
                """
                metadata:
                  name: p
                  ownerReferences:
                  - {apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: u, controller: true}
                spec: {nodeName: a, containers: [{name: c, image: app}]}
                """);
        assertThat(evicted()).isEmpty();

        advanceSeconds(1);
        assertThat(evicted()).containsExactly("p");
    }

    private List<String> evicted() {
        return list(ApiKind.POD).stream()
                .filter(KubeObject::isTerminating)
                .map(KubeObject::name)
                .toList();
    }
}
