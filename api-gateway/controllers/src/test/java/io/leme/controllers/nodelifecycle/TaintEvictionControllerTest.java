package io.leme.controllers.nodelifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.KubeObject;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
        failRequests("down", request -> request instanceof ApiRequest.Delete);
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

    /// The second taint replaces the first after 35 seconds.
    @ParameterizedTest
    @CsvSource({"6000, 30, 6000", "6000, 0, 6000", "40, 6000, 40", "null, 30, 65"})
    void theFirstDeadlineHoldsWhenTaintsAreSwapped(String first, String second, int deadline) {
        String toleration = "{key: %s, effect: NoExecute, tolerationSeconds: %s}";
        createPod(
                "p",
                "nodeName: a, tolerations: [%s, %s]"
                        .formatted(
                                toleration.formatted("broken", first),
                                toleration.formatted("other", second)));
        setTaints("a", TAINT);
        advanceSeconds(35);
        setTaints("a", "{key: other, effect: NoExecute}");

        assertEvictedAfter(deadline - 35);
    }

    @Test
    void aTaintThatIsNotToleratedEndsTheWait() {
        createPod("p", TOLERATING.replace("operator: Exists", "key: broken").formatted(9));
        setTaints("a", TAINT);
        setTaints("a", TAINT + ", {key: other, effect: NoExecute}");
        assertThat(evicted()).containsExactly("p");
    }

    @ParameterizedTest
    @ValueSource(ints = {600, -600})
    void aStepOfTheTimeOfDayDoesNotMoveTheDeadline(int seconds) {
        createPod("p", TOLERATING.formatted(300));
        setTaints("a", TAINT);
        stepTimeOfDay(Duration.ofSeconds(seconds));

        assertEvictedAfter(300);
    }

    @Test
    void theLastKnownTaintOfAnUnreadableNodeEvictsNothing() {
        createPod("p", TOLERATING.formatted(10));
        setTaints("a", TAINT);
        Runnable repair = damage(ApiKind.NODE, "a");
        advanceSeconds(20);
        assertThat(evicted()).isEmpty();

        repair.run();
        advanceSeconds(60);
        assertThat(evicted()).containsExactly("p");
    }

    @Test
    void anEvictedPodKeepsItsOrphanFinalizer() {
        createPod("p", "nodeName: a");
        patch(ApiKind.POD, "p", "metadata: {finalizers: [orphan]}");
        setTaints("a", TAINT);
        assertThat(evicted()).containsExactly("p");
        assertThat(get(ApiKind.POD, "p").meta().finalizers()).containsExactly("orphan");
    }

    private void assertEvictedAfter(long seconds) {
        advanceSeconds(seconds - 1);
        assertThat(evicted()).isEmpty();
        advanceSeconds(1);
        assertThat(evicted()).containsExactly("p");
    }

    private List<String> evicted() {
        return names(ApiKind.POD, KubeObject::isTerminating);
    }
}
