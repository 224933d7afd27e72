package io.leme.controllers.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.controllers.ClusterFixture;
import io.leme.machinery.apiclient.ApiKind;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SuspendedScheduleTest extends ClusterFixture {
    @BeforeEach
    void missAnHourWhileSuspended() {
        run(CronJobController::register);
        create(
                ApiKind.CRON_JOB,
                """
                metadata: {name: c}
                spec: {schedule: '@yearly', suspend: true, jobTemplate: {spec: {template:
                       {spec: {restartPolicy: Never, containers: [{name: c, image: i}]}}}}}
                """);
        advance(Duration.ofHours(1));
    }

    @Test
    void aResumeStartsTheMissedJobOfAScheduleThatWasSetWhileSuspended() {
        patch(ApiKind.CRON_JOB, "c", "spec: {suspend: false}");
        patch(ApiKind.CRON_JOB, "c", "spec: {suspend: true}");
        patch(ApiKind.CRON_JOB, "c", "spec: {schedule: '@hourly'}");

        patch(ApiKind.CRON_JOB, "c", "spec: {suspend: false}");

        assertThat(list(ApiKind.JOB)).hasSize(1);
    }

    @Test
    void aScheduleThatIsSetWithTheResumeStartsNothingForThePast() {
        patch(ApiKind.CRON_JOB, "c", "spec: {suspend: false, schedule: '@hourly'}");

        assertThat(list(ApiKind.JOB)).isEmpty();
    }
}
