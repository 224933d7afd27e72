package io.leme.gateway.kind.cell;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.HumanDuration;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.ObjectMeta;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/// Cells of jobs and cron jobs.
final class JobCells {
    private JobCells() {}

    static void addTo(CellFunctions cells) {
        cells.text("job-status", JobCells::status);
        cells.text("job-completions", JobCells::completions);
        cells.timed("job-duration", JobCells::duration);
        cells.text("suspend", JobCells::suspended);
    }

    private static String suspended(ObjectNode job) {
        JsonNode suspend = job.at("/spec/suspend");
        if (!suspend.isBoolean()) {
            return CellFunctions.UNSET;
        }
        return suspend.asBoolean() ? "True" : "False";
    }

    private static String status(ObjectNode job) {
        if (CellFunctions.condition(job, "Complete").isTrue()) {
            return "Complete";
        }
        if (CellFunctions.condition(job, "Failed").isTrue()) {
            return "Failed";
        }
        if (ObjectMeta.of(job).isTerminating()) {
            return "Terminating";
        }
        return Stream.of("Suspended", "FailureTarget", "SuccessCriteriaMet")
                .filter(type -> CellFunctions.condition(job, type).isTrue())
                .findFirst()
                .orElse("Running");
    }

    private static String completions(ObjectNode job) {
        int succeeded = job.at("/status/succeeded").asInt(0);
        JsonNode completions = job.at("/spec/completions");
        if (completions.isNumber()) {
            return succeeded + "/" + completions.asInt();
        }
        int parallelism = job.at("/spec/parallelism").asInt(0);
        return parallelism > 1 ? succeeded + "/1 of " + parallelism : succeeded + "/1";
    }

    private static String duration(ObjectNode job, Instant now) {
        Optional<Instant> start = KubernetesTime.parse(job.at("/status/startTime").asText(""));
        Instant end = KubernetesTime.parse(job.at("/status/completionTime").asText("")).orElse(now);
        return start.map(begun -> HumanDuration.of(Duration.between(begun, end))).orElse("");
    }
}
