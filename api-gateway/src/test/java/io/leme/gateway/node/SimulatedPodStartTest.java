package io.leme.gateway.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.apiclient.ApiKind;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SimulatedPodStartTest extends SimulatedNodeFixture {
    @Test
    void aBoundPodRunsAndIsReadyAfterOneWrite() {
        var writes = new AtomicInteger();
        intercept(request -> writes.addAndGet(request.kind().equals(ApiKind.POD) ? 1 : 0));

        pod("web", "", "containers: [{name: app, image: a, resources: {limits: {cpu: 1}}}]");
        restart(2, Duration.ZERO);

        assertThat(summary("web")).isEqualTo("Running Ready app=running");
        assertThat(status("web", "/podIPs/0/ip")).startsWith("198.18.");
        assertThat(status("web", "/hostIP")).startsWith("198.19.");
        assertThat(status("web", "/observedGeneration")).isEqualTo("1");
        assertThat(events("web")).containsExactly("Started: Container started");
        assertThat(writes).hasValue(1);
    }

    @Test
    void aPodThatRunsToCompletionSucceedsAtOnce() {
        pod("job", "", "restartPolicy: Never, initContainers: [{name: init, image: a}]");

        assertThat(summary("job")).isEqualTo("Succeeded init=Completed:0 app=Completed:0");
    }

    @Test
    void aDeletedPodIsRemoved() {
        pod("web", "", "");

        delete(ApiKind.POD, "web");

        assertThat(names(ApiKind.POD)).isEmpty();
    }
}
