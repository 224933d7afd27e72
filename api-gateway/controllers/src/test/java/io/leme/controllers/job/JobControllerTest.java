package io.leme.controllers.job;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.view.Condition;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobControllerTest extends JobFixture {
    private static final String[] COMPLETED = {
        "SuccessCriteriaMet/CompletionsReached", "Complete/CompletionsReached"
    };

    @Test
    void aJobRunsItsCompletionsWithinItsParallelism() {
        createJob("completions: 3, parallelism: 2");
        String first = runFirst();
        assertThat(List.of(count("active"), count("ready"))).containsExactly(2, 1);

        exit(first, 0);
        assertThat(active()).hasSize(2);
        exitFirst(0);
        assertThat(active()).hasSize(1);
        advanceSeconds(5);
        exitFirst(0);

        assertThat(conditions()).containsExactly(COMPLETED);
        assertThat(status().<ObjectNode>deepCopy().<ObjectNode>without("conditions"))
                .isEqualTo(
                        yaml(
                                """
                                {startTime: '2026-11-23T01:02:03Z',
                                 completionTime: '2026-11-23T01:02:08Z',
                                 succeeded: 3, ready: 0, terminating: 0,
                                 uncountedTerminatedPods: {}}
                                """));
        assertThat(list(ApiKind.POD)).hasSize(3).noneMatch(JobPod::isTracked);
        assertThat(events("j"))
                .contains("SuccessfulCreate: Created pod: " + first)
                .endsWith("Completed: Job completed");
    }

    @Test
    void aWorkQueueStartsNoPodAfterItsFirstSuccessAndWaitsForTheOthers() {
        createJob("parallelism: 2");

        exitFirst(0);
        assertThat(active()).hasSize(1);
        assertThat(conditions()).isEmpty();
        exitFirst(1);

        assertThat(conditions()).containsExactly(COMPLETED);
    }

    @Test
    void thePauseAfterAFailureDoublesAndOutlastsARestart() {
        createJob("backoffLimit: 2");
        for (int pause : List.of(10, 20)) {
            exitFirst(1);
            restart();
            advanceSeconds(pause - 1);
            assertThat(active()).isEmpty();
            advanceSeconds(1);
        }
        exitFirst(1);

        assertThat(conditions())
                .containsExactly(
                        "FailureTarget/BackoffLimitExceeded", "Failed/BackoffLimitExceeded");
        assertThat(count("failed")).isEqualTo(3);
        assertThat(events("j"))
                .endsWith("BackoffLimitExceeded: Job has reached the specified backoff limit");
    }

    @Test
    void aSuccessResetsThePause() {
        createJob("completions: 3");
        exitFirst(1);
        advanceSeconds(10);
        exitFirst(0);
        exitFirst(1);

        assertThat(active()).isEmpty();
        advanceSeconds(10);
        assertThat(active()).hasSize(1);
    }

    @Test
    void restartsOfContainersCountAgainstTheBackoffLimit() {
        createJob("backoffLimit: 2", "OnFailure");
        String pod = active().getFirst();

        patchStatus(ApiKind.POD, pod, "containerStatuses: [{name: c, restartCount: 1}]");
        assertThat(conditions()).isEmpty();
        patchStatus(ApiKind.POD, pod, "containerStatuses: [{name: c, restartCount: 2}]");

        assertThat(conditions()).contains("Failed/BackoffLimitExceeded");
        assertThat(list(ApiKind.POD)).isEmpty();
    }

    @Test
    void aJobPastItsDeadlineFailsOnceItsPodsHaveEnded() {
        createJob("activeDeadlineSeconds: 30");
        String pod = runFirst();

        advanceSeconds(29);
        assertThat(conditions()).isEmpty();
        advanceSeconds(1);
        assertThat(conditions()).containsExactly("FailureTarget/DeadlineExceeded");
        assertThat(count("terminating")).isEqualTo(1);
        exit(pod, 137);

        assertThat(conditions()).contains("Failed/DeadlineExceeded");
        assertThat(count("failed")).isEqualTo(1);
    }

    @Test
    void suspensionDeletesPodsWithoutFailuresAndRestartsTheDeadline() {
        createJob("activeDeadlineSeconds: 30, backoffLimit: 0");
        String pod = runFirst();

        patch(ApiKind.JOB, "j", "spec: {suspend: true}");
        exit(pod, 137);
        advanceSeconds(60);
        assertThat(conditions()).containsExactly("Suspended/JobSuspended");
        assertThat(status().has("startTime")).isFalse();
        patch(ApiKind.JOB, "j", "spec: {suspend: false}");

        assertThat(active()).hasSize(1);
        assertThat(conditions()).isEmpty();
        assertThat(status().path("startTime").asText()).isEqualTo("2026-11-23T01:03:03Z");
        assertThat(events("j")).contains("Suspended: Job suspended", "Resumed: Job resumed");
    }

    @Test
    void lowerParallelismKeepsThePodThatRuns() {
        createJob("parallelism: 3");
        String running = runFirst();

        patch(ApiKind.JOB, "j", "spec: {parallelism: 1}");

        assertThat(names(ApiKind.POD)).containsExactly(running);
        assertThat(count("failed")).isZero();
    }

    @Test
    void aDeletedPodIsAFailureAndIsReplacedAfterThePause() {
        createJob("");
        delete(ApiKind.POD, active().getFirst());

        assertThat(list(ApiKind.POD)).isEmpty();
        assertThat(count("failed")).isEqualTo(1);
        advanceSeconds(10);
        assertThat(active()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"TerminatingOrFailed, 1", "Failed, 0"})
    void theReplacementPolicySaysWhetherATerminatingPodIsReplaced(String policy, int replaced) {
        createJob("podReplacementPolicy: " + policy);
        String pod = runFirst();

        delete(ApiKind.POD, pod);
        advanceSeconds(10);
        assertThat(active()).hasSize(replaced);
        exit(pod, 137);
        advanceSeconds(10);

        assertThat(active()).hasSize(1);
        assertThat(count("failed")).isEqualTo(1);
    }

    @Test
    void theFailurePolicyIgnoresFailuresOrFailsTheJob() {
        createJob(
                """
                backoffLimit: 1, podFailurePolicy: {rules: [
                  {action: Ignore, onPodConditions: [{type: DisruptionTarget}]},
                  {action: FailJob, onExitCodes: {containerName: c, operator: NotIn, values: [1]}}]}
                """);
        patchStatus(
                ApiKind.POD,
                active().getFirst(),
                "conditions: [{type: DisruptionTarget, status: 'True'}]");
        exitFirst(42);
        advanceSeconds(10);
        exitFirst(1);
        advanceSeconds(20);
        assertThat(count("failed")).isEqualTo(1);
        String pod = active().getFirst();
        exit(pod, 42);

        assertThat(conditions()).contains("Failed/PodFailurePolicy");
        assertThat(Condition.find(status(), "Failed").message())
                .isEqualTo(
                        "Container c for pod default/%s failed with exit code 42"
                                + " matching FailJob rule at index 1",
                        pod);
    }

    @Test
    void aJobOfAnotherControllerIsLeftAlone() {
        createJob("managedBy: example.com/queue");

        assertThat(list(ApiKind.POD)).isEmpty();
        assertThat(status()).isEmpty();
    }

    @Test
    void aJobThatEndsAtOnceStaysUntilItsClientCanLookAlsoInFastTime() {
        createJob("ttlSecondsAfterFinished: 0");
        exitFirst(0);

        clock.skip(Duration.ofDays(1));
        advance(NewJobs.SHORTEST_LIFE.minusMillis(1));
        assertThat(get(ApiKind.JOB, "j").isTerminating()).isFalse();
        advance(Duration.ofMillis(1));
        assertThat(get(ApiKind.JOB, "j").isTerminating()).isTrue();
    }

    @Test
    void aFinishedJobIsDeletedAfterItsTimeToLive() {
        createJob("ttlSecondsAfterFinished: 10");
        advanceSeconds(60);
        exitFirst(0);
        patch(ApiKind.JOB, "j", "spec: {ttlSecondsAfterFinished: 100}");

        advanceSeconds(99);
        assertThat(get(ApiKind.JOB, "j").isTerminating()).isFalse();
        advanceSeconds(1);
        assertThat(get(ApiKind.JOB, "j").meta().finalizers()).containsExactly("foregroundDeletion");
    }
}
