package io.leme.controllers.job;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.Refusals;
import io.leme.controllers.informer.ApiFields;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.KubeObject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Jobs and CronJobs with refused requests and a wrong clock.
class JobFaultsTest extends JobFixture {
    private static final Duration YEAR = Duration.ofDays(365);

    @ParameterizedTest
    @ValueSource(ints = {1, -1})
    void aStepOfTheClockMovesNeitherTheDeadlineNorTheTimeToLive(int years) {
        createJob("activeDeadlineSeconds: 60, ttlSecondsAfterFinished: 60");

        stepTimeOfDay(YEAR.multipliedBy(years));
        advanceSeconds(59);
        assertThat(active()).hasSize(1);
        advanceSeconds(1);
        assertThat(conditions()).contains("Failed/DeadlineExceeded");

        stepTimeOfDay(YEAR.multipliedBy(years));
        advanceSeconds(59);
        assertThat(get(ApiKind.JOB, "j").isTerminating()).isFalse();
        advanceSeconds(1);
        assertThat(get(ApiKind.JOB, "j").isTerminating()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "completionMode: Indexed, completions: 1, backoffLimitPerIndex: 1"})
    void aJobFromAWrongYearIsRetriedAndCompletes(String spec) {
        createJob(spec);
        exitFirst(1);
        stop();
        stepTimeOfDay(YEAR.negated());
        restart();

        advanceSeconds(9);
        assertThat(active()).isEmpty();
        advanceSeconds(1);
        exitFirst(0);

        assertThat(conditions()).contains("Complete/CompletionsReached");
    }

    @Test
    void aPodThatCannotBeReleasedHoldsUpNeitherCountingNorTheDeadline() {
        createJob("completions: 3, parallelism: 3, activeDeadlineSeconds: 5");
        intercept(Refusals.of(ApiRequest.Patch.class, ApiKind.POD, active().getFirst()));

        exitFirst(0);
        exitFirst(0);
        assertThat(count("succeeded")).isOne();
        advanceSeconds(5);
        assertThat(active()).isEmpty();
        assertThat(conditions()).containsExactly("FailureTarget/DeadlineExceeded");

        intercept(_ -> {});
        advanceSeconds(60);
        assertThat(List.of(count("succeeded"), count("failed"))).containsExactly(2, 1);
    }

    @Test
    void aJobThatIsBeingDeletedIsNotSuspended() {
        createJob("");
        patch(ApiKind.JOB, "j", "metadata: {finalizers: [example.com/hold]}");
        delete(ApiKind.JOB, "j");

        patch(ApiKind.JOB, "j", "spec: {suspend: true}");

        assertThat(active()).hasSize(1);
        assertThat(conditions()).isEmpty();
    }

    @Test
    void aRefusedIndexHoldsUpNoOther() {
        intercept(Refusals.of(ApiRequest.Create.class, ApiKind.POD, "j-0-"));

        createJob("completionMode: Indexed, completions: 3, parallelism: 3");

        assertThat(activeIndexes()).containsExactly("1", "2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"created", "rescheduled", "run"})
    void aScheduleGoesOnAfterAWrongYear(String inWrongYear) {
        createCronJob();
        if (inWrongYear.equals("run")) {
            runScheduledJob();
        } else if (inWrongYear.equals("rescheduled")) {
            patch(ApiKind.CRON_JOB, "c", "spec: {schedule: '*/1 * * * *'}");
        }

        stepTimeOfDay(YEAR.negated());
        assertThat(active()).isEmpty();
        runScheduledJob();

        Instant minute = clock.instant().truncatedTo(ChronoUnit.MINUTES);
        assertThat(names(ApiKind.JOB)).containsExactly("c-" + minute.getEpochSecond() / 60);
        JsonNode status = get(ApiKind.CRON_JOB, "c").status();
        assertThat(ApiFields.time(status.path("lastScheduleTime"))).hasValue(minute);
        assertThat(ApiFields.time(status.path("lastSuccessfulTime"))).hasValue(clock.instant());
    }

    @Test
    void aSmallStepBackRepeatsNoJob() {
        createCronJob();
        runScheduledJob();
        runScheduledJob();

        stepTimeOfDay(Duration.ofMinutes(-2));
        advanceSeconds(120);

        assertThat(active()).isEmpty();
    }

    @Test
    void anOldJobWhoseDeletionIsRefusedHoldsUpNoOther() {
        createCronJob();
        patch(ApiKind.CRON_JOB, "c", "spec: {successfulJobsHistoryLimit: 2}");
        runScheduledJob();
        runScheduledJob();
        String refused = names(ApiKind.JOB).getLast();
        intercept(Refusals.of(ApiRequest.Delete.class, ApiKind.JOB, refused));

        patch(ApiKind.CRON_JOB, "c", "spec: {successfulJobsHistoryLimit: 0}");

        assertThat(names(ApiKind.JOB)).containsExactly(refused);
    }

    @Test
    void theHistoryDropsJobsOfAWrongYearFirstAndThoseThatNeverStartedLast() {
        List<KubeObject> jobs =
                Stream.of(
                                "2999-01-01T00:00:00Z",
                                "2001-01-01T00:00:00Z",
                                "2002-01-01T00:00:00Z",
                                "")
                        .map(start ->
                                yaml(
                                        "{metadata: {name: j}, status: {startTime: '%s'}}"
                                                .formatted(start)))
                        .map(tree -> new KubeObject(ApiKind.JOB, tree))
                        .toList();

        assertThat(jobs.reversed().stream().sorted(Jobs.byStart(START)))
                .containsExactlyElementsOf(jobs);
    }

    private void createCronJob() {
        run(CronJobController::register);
        create(
                ApiKind.CRON_JOB,
                """
                metadata: {name: c}
                spec: {schedule: '* * * * *', successfulJobsHistoryLimit: 1, jobTemplate: {spec:
                  {template: {spec: {restartPolicy: Never, containers: [{name: c, image: i}]}}}}}
                """);
    }

    private void runScheduledJob() {
        advanceSeconds(60);
        exitFirst(0);
    }
}
