package io.leme.gateway.kind.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.rules.KindRules;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.codec.cron.CronExpression;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;

/// Cron jobs: the schedule, and the template of the jobs.
public final class CronJobRules implements KindRules {

    @Override
    public void defaults(ObjectNode cronJob) {
        PodSpecDefaults.defaults(cronJob.at("/spec/jobTemplate/spec/template/spec"));
    }

    @Override
    public void validate(ValidatedField cronJob) {
        ValidatedField spec = cronJob.at("spec");
        schedule(spec);
        ValidatedField job = spec.at("jobTemplate").at("spec");
        JobRules.content(job);
        if (job.at("selector").isPresent()) {
            job.at("selector").invalid("`selector` will be auto-generated");
        }
        if (job.at("manualSelector").isTrue()) {
            job.at("manualSelector").notSupported(List.of("nil", "false"));
        }
    }

    private static void schedule(ValidatedField spec) {
        ValidatedField schedule = spec.at("schedule");
        ValidatedField zone = spec.at("timeZone");
        if (schedule.isNonEmpty()) {
            CronExpression.problem(schedule.text()).ifPresent(schedule::invalid);
        }
        if (schedule.text().contains("TZ")) {
            schedule.invalid(
                    zone.isPresent()
                            ? "cannot use both timeZone field and TZ or CRON_TZ in schedule"
                            : "cannot use TZ or CRON_TZ in schedule, use timeZone field instead");
        }
        if (!zone.isPresent()) {
            return;
        }
        if (!zone.isNonEmpty()) {
            zone.invalid("timeZone must be nil or non-empty string");
        } else if (zone.text().equalsIgnoreCase("local")) {
            zone.invalid(
                    "timeZone must be an explicit time zone as defined in "
                            + "https://www.iana.org/time-zones");
        } else if (!isZone(zone.value())) {
            zone.invalid("unknown time zone " + zone.text());
        }
    }

    private static boolean isZone(JsonNode name) {
        try {
            return ZoneId.getAvailableZoneIds().contains(ZoneId.of(name.asText("")).getId());
        } catch (DateTimeException unknown) {
            return false;
        }
    }
}
