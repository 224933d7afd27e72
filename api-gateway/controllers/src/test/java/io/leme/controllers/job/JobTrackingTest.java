package io.leme.controllers.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.controllers.informer.ControllerContext;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.StatusReason;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JobTrackingTest extends JobFixture {
    /// A job with one success and one failure waiting takes five writes to count them and fail.
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void eachPodIsCountedOnceAfterAKillBetweenAnyTwoWrites(int writesBeforeKill) {
        createJob("completions: 3, parallelism: 3, backoffLimit: 0");
        stop();
        exitFirst(0);
        exitFirst(1);
        var left = new AtomicInteger(writesBeforeKill);
        failRequests(
                "killed",
                request -> !request.kind().equals(ApiKind.EVENT) && left.getAndDecrement() <= 0);
        restart();
        assertThat(Jobs.isFinished(get(ApiKind.JOB, "j"))).isFalse();

        intercept(_ -> {});
        restart();

        assertThat(List.of(count("succeeded"), count("failed"))).containsExactly(1, 2);
        assertThat(conditions()).contains("Failed/BackoffLimitExceeded");
        assertThat(list(ApiKind.POD)).hasSize(2).noneMatch(JobPod::isTracked);
    }

    @Test
    void aPodThatDisappearsWithItsFinalizerIsCountedOnce() {
        createJob("completions: 20, parallelism: 20, backoffLimit: 20");
        stop();
        list(ApiKind.POD).forEach(admin::delete);

        restart();

        assertThat(list(ApiKind.POD)).isEmpty();
        assertThat(count("failed")).isEqualTo(20);
    }

    @Test
    void aPodIsGoneFromTheInformerOnceTheRemovalOfItsLastFinalizerIsAwaited()
            throws InterruptedException {
        createJob("parallelism: 30");
        stop();
        ControllerContext context = run(_ -> {});
        ApiClient client = context.clientOf("job-controller");
        list(ApiKind.POD).forEach(admin::delete);
        settle();

        for (KubeObject pod : list(ApiKind.POD)) {
            JobPodControl.releaseUnchanged(client, pod);
            context.awaitWrites();
            assertThat(context.informer(ApiKind.POD).get(pod.key())).isEmpty();
        }
    }

    @Test
    void finishedPodsAreCountedWhileNewOnesAreRefused() {
        createJob("completions: 2");
        intercept(request -> {
            if (request instanceof ApiRequest.Create && request.kind().equals(ApiKind.POD)) {
                throw ApiErrors.of(StatusReason.FORBIDDEN, "exceeded quota");
            }
        });

        exitFirst(0);
        assertThat(List.of(count("succeeded"), count("active"))).containsExactly(1, 0);
        assertThat(events("j")).contains("FailedCreate: Error creating: exceeded quota");

        intercept(_ -> {});
        advanceSeconds(1);
        assertThat(active()).hasSize(1);
    }

    @Test
    void thePodsOfADeletedJobLoseTheirFinalizer() {
        createJob("parallelism: 2");

        delete(ApiKind.JOB, "j");

        assertThat(list(ApiKind.POD)).hasSize(2).noneMatch(JobPod::isTracked);
    }

    @Test
    void aPodIsTrackedOnlyWhileItMatchesTheSelector() {
        createJob("parallelism: 1");
        KubeObject pod = get(ApiKind.POD, runFirst());
        String labels = "metadata: {labels: {batch.kubernetes.io/controller-uid: %s}}";

        patch(ApiKind.POD, pod.name(), labels.formatted("other"));
        assertThat(JobPod.isTracked(get(ApiKind.POD, pod.name()))).isFalse();
        assertThat(active()).hasSize(2);
        patch(ApiKind.POD, pod.name(), labels.formatted(get(ApiKind.JOB, "j").uid()));

        assertThat(active()).containsExactly(pod.name());
        assertThat(JobPod.isTracked(get(ApiKind.POD, pod.name()))).isTrue();
    }
}
