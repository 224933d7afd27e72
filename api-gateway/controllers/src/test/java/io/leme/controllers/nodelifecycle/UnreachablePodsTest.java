package io.leme.controllers.nodelifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.apiclient.ApiKind;
import org.junit.jupiter.api.Test;

class UnreachablePodsTest extends NodeLifecycleFixture {
    @Test
    void aPodThatIsSeenLateIsMarkedUntilItsKubeletSpeaks() {
        createNode("a");
        createPod("web", "nodeName: a");
        setReady("web", true);
        Runnable repair = damage(ApiKind.POD, "web");
        run(UnreachablePods::register);
        post("a", "Ready", "Unknown");

        repair.run();
        assertThat(get(ApiKind.POD, "web").asPod().isReady()).isFalse();

        setReady("web", true);
        assertThat(get(ApiKind.POD, "web").asPod().isReady()).isTrue();
    }
}
