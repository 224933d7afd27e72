package io.leme.controllers.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.view.PodView;
import java.util.List;
import org.junit.jupiter.api.Test;

class IndexedJobTest extends JobFixture {
    private static final String INDEXED = "completionMode: Indexed, ";

    @Test
    void eachIndexRunsOnceLowestFirst() {
        createJob(INDEXED + "completions: 4, parallelism: 2");
        KubeObject second = get(ApiKind.POD, active().getLast());
        assertThat(second.name()).startsWith("j-1-");
        assertThat(second.label(PodView.COMPLETION_INDEX)).isEqualTo("1");
        assertThat(second.spec().path("hostname").asText()).isEqualTo("j-1");
        assertThat(second.spec().at("/containers/0/env/0/name").asText())
                .isEqualTo("JOB_COMPLETION_INDEX");

        exit(second.name(), 0);
        assertThat(activeIndexes()).containsExactly("0", "2");
        exit(active().getLast(), 0);
        assertThat(status().path("completedIndexes").asText()).isEqualTo("1,2");
        exitFirst(0);
        exitFirst(0);

        assertThat(status().path("completedIndexes").asText()).isEqualTo("0-3");
        assertThat(conditions()).contains("Complete/CompletionsReached");
    }

    @Test
    void scalingDownForgetsAndDeletesTheHighestIndexes() {
        createJob(INDEXED + "completions: 4, parallelism: 4");
        exit(active().getLast(), 0);

        patch(ApiKind.JOB, "j", "spec: {completions: 2, parallelism: 2}");

        assertThat(activeIndexes()).containsExactly("0", "1");
        assertThat(count("succeeded") + count("failed")).isZero();
    }

    @Test
    void ofTwoPodsWithOneIndexTheOneThatRunsIsKept() {
        createJob(INDEXED + "completions: 2, parallelism: 2");
        String running = runFirst();
        String other = active().getLast();

        patch(
                ApiKind.POD,
                other,
                "metadata: {annotations: {%s: '0'}}".formatted(PodView.COMPLETION_INDEX));

        assertThat(active()).contains(running).doesNotContain(other);
        assertThat(activeIndexes()).containsExactly("0", "1");
    }

    @Test
    void anIndexFailsByItsOwnLimitWhileTheOthersGoOn() {
        createJob(INDEXED + "completions: 2, parallelism: 2, backoffLimitPerIndex: 1");
        String failed = active().getFirst();
        exit(failed, 1);
        delete(ApiKind.POD, failed);
        restart();
        assertThat(activeIndexes()).containsExactly("1");

        advanceSeconds(10);
        assertThat(get(ApiKind.POD, active().getFirst()).annotation(JobPod.FAILURES)).hasValue("1");
        exitFirst(1);
        assertThat(status().path("failedIndexes").asText()).isEqualTo("0");
        assertThat(conditions()).isEmpty();
        exitFirst(0);

        assertThat(conditions()).contains("Failed/FailedIndexes");
        assertThat(count("failed")).isEqualTo(2);
    }

    @Test
    void anIndexThatHasFailedDoesNotSucceedLater() {
        createJob(INDEXED + "completions: 2, parallelism: 2, backoffLimitPerIndex: 0");
        stop();
        patchStatus(ApiKind.JOB, "j", "failedIndexes: '0'");
        exitFirst(0);
        exitFirst(0);

        restart();

        assertThat(status().path("completedIndexes").asText()).isEqualTo("1");
        assertThat(conditions()).contains("Failed/FailedIndexes");
    }

    @Test
    void tooManyFailedIndexesFailTheJob() {
        createJob(
                INDEXED
                        + """
                        completions: 5, backoffLimitPerIndex: 3, maxFailedIndexes: 1,
                        podFailurePolicy: {rules: [
                          {action: FailIndex, onExitCodes: {operator: In, values: [42]}},
                          {action: Ignore, onExitCodes: {operator: In, values: [7]}}]}
                        """);
        exitFirst(7);
        advanceSeconds(10);
        assertThat(get(ApiKind.POD, active().getFirst()).meta().annotations())
                .containsEntry(JobPod.FAILURES, "0")
                .containsEntry(JobPod.IGNORED_FAILURES, "1");

        exitFirst(42);
        exitFirst(42);

        assertThat(status().path("failedIndexes").asText()).isEqualTo("0,1");
        assertThat(conditions()).contains("Failed/MaxFailedIndexesExceeded");
    }

    @Test
    void theSuccessPolicyEndsTheOtherPodsWithoutFailures() {
        createJob(
                INDEXED
                        + """
                        completions: 5, parallelism: 5, backoffLimit: 0,
                        successPolicy: {rules: [{succeededIndexes: '1-3', succeededCount: 2}]}
                        """);
        exitFirst(0);
        exitFirst(0);
        assertThat(conditions()).isEmpty();
        exitFirst(0);

        assertThat(conditions())
                .containsExactly("SuccessCriteriaMet/SuccessPolicy", "Complete/SuccessPolicy");
        assertThat(active()).isEmpty();
        assertThat(count("failed")).isZero();
    }

    @Test
    void rangesOfIndexesAreMergedWhateverTheirSize() {
        IndexSet set = IndexSet.parse("1,3-5,9-2000000000", 1_000_000_000);
        List.of(2, 7, 4, 8).forEach(set::add);

        assertThat(set).hasToString("1-5,7-999999999");
        assertThat(set.overlap(IndexSet.parse("0-7", 8))).isEqualTo(6);
    }
}
