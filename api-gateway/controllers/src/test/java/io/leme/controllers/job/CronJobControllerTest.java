package io.leme.controllers.job;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.ClusterFixture;
import io.leme.controllers.informer.ControllerContext;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CronJobControllerTest extends ClusterFixture {
    private static final Duration HOUR = Duration.ofHours(1);

    /// The jobs of an hourly schedule after [#START].
    private static final String FIRST = "c-29923320";

    private static final String SECOND = "c-29923380";
    private static final String THIRD = "c-29923440";

    @Test
    void aJobStartsAtItsTimeInTheTimeZone() {
        run(CronJobController::register);
        createCronJob("0 11 * * *", "timeZone: Asia/Tokyo");

        advance(Duration.between(START, Instant.parse("2026-11-23T01:59:59Z")));
        assertThat(list(ApiKind.JOB)).isEmpty();
        advanceSeconds(1);

        KubeObject job = get(ApiKind.JOB, FIRST);
        assertThat(job.annotation("batch.kubernetes.io/cronjob-scheduled-timestamp"))
                .hasValue("2026-11-23T11:00:00+09:00");
        assertThat(job.label("app")).isEqualTo("a");
        assertThat(job.isControlledBy(get(ApiKind.CRON_JOB, "c"))).isTrue();
        assertThat(active()).containsExactly(FIRST);
        assertThat(status().path("lastScheduleTime").asText()).isEqualTo("2026-11-23T02:00:00Z");
        assertThat(events("c")).containsExactly("SuccessfulCreate: Created job " + FIRST);
    }

    @Test
    void onlyTheNewestFinishedJobsAreKept() {
        run(CronJobController::register);
        createCronJob("@hourly", "successfulJobsHistoryLimit: 1");
        advance(HOUR.multipliedBy(3));
        assertThat(active()).containsExactly(FIRST, SECOND, THIRD);

        complete(FIRST);
        complete(SECOND);

        assertThat(names(ApiKind.JOB)).containsExactly(SECOND, THIRD);
        assertThat(active()).containsExactly(THIRD);
        assertThat(status().path("lastSuccessfulTime").asText()).isEqualTo("2026-11-23T04:02:03Z");
        assertThat(events("c"))
                .contains(
                        "SawCompletedJob: Saw completed job: " + FIRST + ", condition: Complete",
                        "SuccessfulDelete: Deleted job " + FIRST);
    }

    @Test
    void aJobThatWasStartedByHandCanBeSeenWithoutAHistory() {
        run(CronJobController::register);
        createCronJob("@hourly", "successfulJobsHistoryLimit: 0");
        advance(HOUR);
        KubeObject cronJob = get(ApiKind.CRON_JOB, "c");
        ObjectNode job =
                ApiKind.JOB.newObject("default", "manual", cronJob.spec().path("jobTemplate"));
        create(ApiKind.JOB, cronJob.reference().control(job).toString());

        complete(FIRST);
        complete("manual");

        assertThat(names(ApiKind.JOB)).containsExactly("manual");
        advanceSeconds(3);
        assertThat(names(ApiKind.JOB)).isEmpty();
    }

    @Test
    void forbidStartsTheLatestMissedJobWhenTheRunningOneIsGone() {
        run(CronJobController::register);
        createCronJob("@hourly", "concurrencyPolicy: Forbid");
        advance(HOUR.multipliedBy(3));
        assertThat(names(ApiKind.JOB)).containsExactly(FIRST);

        delete(ApiKind.JOB, FIRST);

        assertThat(active()).containsExactly(THIRD);
        assertThat(events("c"))
                .contains("MissingJob: Active job went missing: " + FIRST)
                .anyMatch(event -> event.startsWith("JobAlreadyActive"));
    }

    @Test
    void replaceDeletesTheRunningJob() {
        run(CronJobController::register);
        createCronJob("@hourly", "concurrencyPolicy: Replace");

        advance(HOUR.multipliedBy(2));

        assertThat(names(ApiKind.JOB)).isEqualTo(active()).containsExactly(SECOND);
    }

    @ParameterizedTest
    @CsvSource({"123, 1", "122, 0"})
    void aTimeMissedWhileSuspendedStartsOnlyWithinTheDeadline(int deadline, int started) {
        run(CronJobController::register);
        createCronJob("@hourly", "suspend: true, startingDeadlineSeconds: " + deadline);
        advance(HOUR.multipliedBy(2));
        assertThat(list(ApiKind.JOB)).isEmpty();

        patch(ApiKind.CRON_JOB, "c", "spec: {suspend: false}");
        assertThat(list(ApiKind.JOB)).hasSize(started);
        advance(HOUR);
        assertThat(active()).contains(THIRD);
    }

    @Test
    void afterALongOutageOneJobStartsWithAWarning() {
        createCronJob("* * * * *", "");
        advance(Duration.ofDays(400));

        run(CronJobController::register);

        assertThat(list(ApiKind.JOB)).hasSize(1);
        assertThat(events("c")).anyMatch(event -> event.startsWith("TooManyMissedTimes"));
    }

    @Test
    void aNewScheduleStartsNothingForThePast() {
        run(CronJobController::register);
        createCronJob("@yearly", "");
        advance(HOUR);

        patch(ApiKind.CRON_JOB, "c", "spec: {schedule: '@hourly'}");
        advance(HOUR);

        assertThat(names(ApiKind.JOB)).containsExactly(SECOND);
    }

    @Test
    void aJobThatWasNotRecordedBeforeAKillDoesNotRunAgain() {
        ControllerContext killed = run(CronJobController::register);
        createCronJob("@hourly", "successfulJobsHistoryLimit: 0");
        refuse(ApiKind.CRON_JOB);
        advance(HOUR);
        killed.close();
        complete(FIRST);

        intercept(_ -> {});
        run(CronJobController::register);

        assertThat(list(ApiKind.JOB)).isEmpty();
        assertThat(status().path("lastScheduleTime").asText()).isEqualTo("2026-11-23T02:00:00Z");
    }

    @Test
    void aRefusedJobIsTriedAgain() {
        run(CronJobController::register);
        createCronJob("* * * * *", "");
        refuse(ApiKind.JOB);
        advanceSeconds(57);
        assertThat(events("c")).containsExactly("FailedCreate: Error creating job: refused");

        intercept(_ -> {});
        advanceSeconds(1);

        assertThat(active()).hasSize(1);
    }

    @Test
    void aJobCreatedByHandIsNotActiveButCountsAsASuccess() {
        run(CronJobController::register);
        createCronJob("@hourly", "concurrencyPolicy: Forbid");
        KubeObject cronJob = get(ApiKind.CRON_JOB, "c");
        create(
                ApiKind.JOB,
                "{metadata: {name: manual, ownerReferences: [%s]}, spec: %s}"
                        .formatted(
                                cronJob.reference().asController(),
                                cronJob.spec().at("/jobTemplate/spec")));

        advance(HOUR);
        complete("manual");

        assertThat(active()).containsExactly(FIRST);
        assertThat(status().has("lastSuccessfulTime")).isTrue();
    }

    @Test
    void aResumeStartsTheMissedJobOfAScheduleThatWasSetWhileSuspended() {
        missAnHourWhileSuspended();
        patch(ApiKind.CRON_JOB, "c", "spec: {suspend: false}");
        patch(ApiKind.CRON_JOB, "c", "spec: {suspend: true}");
        patch(ApiKind.CRON_JOB, "c", "spec: {schedule: '@hourly'}");

        patch(ApiKind.CRON_JOB, "c", "spec: {suspend: false}");

        assertThat(list(ApiKind.JOB)).hasSize(1);
    }

    @Test
    void aScheduleThatIsSetWithTheResumeStartsNothingForThePast() {
        missAnHourWhileSuspended();
        patch(ApiKind.CRON_JOB, "c", "spec: {suspend: false, schedule: '@hourly'}");

        assertThat(list(ApiKind.JOB)).isEmpty();
    }

    private void missAnHourWhileSuspended() {
        run(CronJobController::register);
        createCronJob("@yearly", "suspend: true");
        advance(HOUR);
    }

    private void createCronJob(String schedule, String spec) {
        create(
                ApiKind.CRON_JOB,
                """
                metadata: {name: c}
                spec: {schedule: '%s', jobTemplate: {metadata: {labels: {app: a}}, spec: {template:
                  {spec: {restartPolicy: Never, containers: [{name: c, image: i}]}}}}, %s}
                """
                        .formatted(schedule, spec));
    }

    private void complete(String job) {
        patchStatus(
                ApiKind.JOB,
                job,
                """
                startTime: '%s'
                completionTime: '%s'
                conditions:
                - {type: SuccessCriteriaMet, status: 'True'}
                - {type: Complete, status: 'True'}
                """
                        .formatted(get(ApiKind.JOB, job).created(), clock.instant()));
    }

    private void refuse(ApiKind kind) {
        failRequests("refused", request -> request.kind().equals(kind));
    }

    private JsonNode status() {
        return get(ApiKind.CRON_JOB, "c").status();
    }

    private List<String> active() {
        return status().path("active").findValuesAsText("name");
    }
}
