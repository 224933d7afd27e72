package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.gateway.config.AuditSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Reads the audit flags.
final class AuditOptions {
    private static final String EVENT_VERSION = "audit.k8s.io/v1";
    private static final long MEGABYTE = 1 << 20;

    private AuditOptions() {}

    static AuditSettings settings(CommandLine line) {
        var reader = new Reader(line);
        Optional<Path> policy = FlagChecks.file(line, "--audit-policy-file");
        var log = line.path("--audit-log-path").map(path -> log(path, reader));
        var webhook =
                FlagChecks.file(line, "--audit-webhook-config-file")
                        .map(kubeconfig ->
                                new AuditSettings.Webhook(
                                        kubeconfig,
                                        line.duration("--audit-webhook-initial-backoff"),
                                        mode("--audit-webhook-", reader),
                                        truncation("--audit-webhook-", reader)));
        boolean hasBackend = log.isPresent() || webhook.isPresent();
        if (policy.isEmpty() && hasBackend) {
            line.warn("no audit events are recorded without --audit-policy-file");
        } else if (policy.isPresent() && !hasBackend) {
            line.warn(
                    "no audit events are recorded without --audit-log-path or"
                            + " --audit-webhook-config-file");
        }
        return new AuditSettings(policy, log, webhook);
    }

    private static AuditSettings.Log log(Path path, Reader reader) {
        var rotation =
                new AuditSettings.Rotation(
                        reader.count("--audit-log-maxsize", 0) * MEGABYTE,
                        reader.count("--audit-log-maxbackup", 0),
                        Duration.ofDays(reader.count("--audit-log-maxage", 0)),
                        reader.line().isOn("--audit-log-compress"));
        return new AuditSettings.Log(
                path.toString().equals("-") ? Optional.empty() : Optional.of(path.toAbsolutePath()),
                reader.oneOf("--audit-log-format", "json", "legacy").equals("legacy"),
                rotation,
                mode("--audit-log-", reader),
                truncation("--audit-log-", reader));
    }

    /// @param prefix `--audit-log-` or `--audit-webhook-`
    private static AuditSettings.Mode mode(String prefix, Reader reader) {
        String _ = reader.oneOf(prefix + "version", EVENT_VERSION);
        String chosen = reader.oneOf(prefix + "mode", "batch", "blocking", "blocking-strict");
        if (!chosen.equals("batch")) {
            return new AuditSettings.Mode.Blocking(chosen.equals("blocking-strict"));
        }
        return new AuditSettings.Mode.Batch(
                reader.count(prefix + "batch-buffer-size", 1),
                reader.count(prefix + "batch-max-size", 1),
                reader.line().duration(prefix + "batch-max-wait"),
                reader.line().isOn(prefix + "batch-throttle-enable")
                        ? Optional.of(
                                new AuditSettings.Throttle(
                                        reader.rate(prefix + "batch-throttle-qps"),
                                        reader.count(prefix + "batch-throttle-burst", 1)))
                        : Optional.empty());
    }

    private static AuditSettings.Truncation truncation(String prefix, Reader reader) {
        long event = reader.number(prefix + "truncate-max-event-size", 1, Long.MAX_VALUE);
        long batch = reader.number(prefix + "truncate-max-batch-size", event, Long.MAX_VALUE);
        return reader.line().isOn(prefix + "truncate-enabled")
                ? new AuditSettings.Truncation(event, batch)
                : AuditSettings.Truncation.NONE;
    }

    /// Reads values, and reports those that are not allowed.
    private record Reader(CommandLine line) {
        String oneOf(String option, String... allowed) {
            if (!List.of(allowed).contains(line.text(option))) {
                refuse(option, "one of " + String.join(", ", allowed));
            }
            return line.text(option);
        }

        int count(String option, int least) {
            return (int) number(option, least, Integer.MAX_VALUE);
        }

        long number(String option, long least, long most) {
            try {
                long number = Long.parseLong(line.text(option));
                if (number >= least && number <= most) {
                    return number;
                }
            } catch (NumberFormatException _) {
                // Reported below.
            }
            refuse(
                    option,
                    "a number from " + least + (most < Long.MAX_VALUE ? " to " + most : " on"));
            return least;
        }

        double rate(String option) {
            try {
                double rate = Double.parseDouble(line.text(option));
                if (rate > 0 && Double.isFinite(rate)) {
                    return rate;
                }
            } catch (NumberFormatException _) {
                // Reported below.
            }
            refuse(option, "a positive number");
            return 1;
        }

        private void refuse(String option, String expected) {
            line.problem("%s: '%s' is not %s".formatted(option, line.text(option), expected));
        }
    }
}
