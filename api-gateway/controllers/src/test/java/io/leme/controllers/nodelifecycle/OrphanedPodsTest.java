package io.leme.controllers.nodelifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.apiclient.ApiKind;
import org.junit.jupiter.api.Test;

class OrphanedPodsTest extends NodeLifecycleFixture {
    /// Otherwise a controller whose template names the node would replace its pod without a pause.
    @Test
    void aPodThatReplacesAnOrphanGetsAWaitOfItsOwn() {
        run(context -> PodGarbageCollector.register(context, 10));
        createPod("held", "nodeName: missing");
        patch(ApiKind.POD, "held", "metadata: {finalizers: [example.com/hold]}");
        advanceSeconds(40);

        createPod("next", "nodeName: missing");

        advanceSeconds(39);
        assertThat(names(ApiKind.POD)).containsExactly("held", "next");
        advanceSeconds(1);
        assertThat(names(ApiKind.POD)).containsExactly("held");
    }
}
