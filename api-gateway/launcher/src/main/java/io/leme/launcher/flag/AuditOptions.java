package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.gateway.config.AuditSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntBiFunction;

/// Reads the audit flags.
final class AuditOptions {
    private static final String EVENT_VERSION = "audit.k8s.io/v1";
    private static final long MEGABYTE = 1 << 20;
    private static final int SMALL_LOG_MEGABYTES = 20;
    private static final int SMALL_LOG_BACKUPS = 5;

    private AuditOptions() {}

    /// @param standardLog the file that gets the events if no backend is given
    static AuditSettings settings(CommandLine line, Optional<Path> standardLog) {
        Optional<Path> policy = FlagChecks.file(line, "--audit-policy-file");
        var log = line.path("--audit-log-path").map(path -> log(path, line, false));
        var webhook =
                FlagChecks.file(line, "--audit-webhook-config-file")
                        .map(kubeconfig ->
                                new AuditSettings.Webhook(
                                        kubeconfig,
                                        line.duration("--audit-webhook-initial-backoff"),
                                        mode("--audit-webhook-", line),
                                        truncation("--audit-webhook-", line)));
        if (log.isEmpty() && webhook.isEmpty()) {
            log = standardLog.map(path -> log(path, line, true));
        }
        if (policy.isPresent() && log.isEmpty() && webhook.isEmpty()) {
            line.warn(
                    "no audit events are recorded without --audit-log-path or"
                            + " --audit-webhook-config-file");
        }
        return new AuditSettings(policy, log, webhook);
    }

    /// @param besideData whether the log shares the disk of the store, and is small by default
    private static AuditSettings.Log log(Path path, CommandLine line, boolean besideData) {
        ToIntBiFunction<String, Integer> limit =
                (flag, small) -> besideData && !line.isGiven(flag) ? small : line.count(flag);
        var rotation =
                new AuditSettings.Rotation(
                        limit.applyAsInt("--audit-log-maxsize", SMALL_LOG_MEGABYTES) * MEGABYTE,
                        limit.applyAsInt("--audit-log-maxbackup", SMALL_LOG_BACKUPS),
                        Duration.ofDays(line.count("--audit-log-maxage")),
                        line.isOn("--audit-log-compress"));
        return new AuditSettings.Log(
                path.toString().equals("-") ? Optional.empty() : Optional.of(path.toAbsolutePath()),
                FlagChecks.oneOf(line, "--audit-log-format", List.of("json", "legacy"))
                        .equals("legacy"),
                rotation,
                mode("--audit-log-", line),
                truncation("--audit-log-", line));
    }

    /// @param prefix `--audit-log-` or `--audit-webhook-`
    private static AuditSettings.Mode mode(String prefix, CommandLine line) {
        String _ = FlagChecks.oneOf(line, prefix + "version", List.of(EVENT_VERSION));
        String chosen =
                FlagChecks.oneOf(
                        line, prefix + "mode", List.of("batch", "blocking", "blocking-strict"));
        if (!chosen.equals("batch")) {
            return new AuditSettings.Mode.Blocking(chosen.equals("blocking-strict"));
        }
        return new AuditSettings.Mode.Batch(
                line.number(prefix + "batch-buffer-size", 1, Integer.MAX_VALUE),
                line.number(prefix + "batch-max-size", 1, Integer.MAX_VALUE),
                line.duration(prefix + "batch-max-wait"),
                line.isOn(prefix + "batch-throttle-enable")
                        ? Optional.of(throttle(prefix + "batch-throttle-", line))
                        : Optional.empty());
    }

    private static AuditSettings.Throttle throttle(String prefix, CommandLine line) {
        double rate = line.decimal(prefix + "qps");
        if (!(rate > 0 && Double.isFinite(rate))) {
            line.problem(prefix + "qps", "is not a positive number");
        }
        return new AuditSettings.Throttle(
                rate, line.number(prefix + "burst", 1, Integer.MAX_VALUE));
    }

    private static AuditSettings.Truncation truncation(String prefix, CommandLine line) {
        long event = size(line, prefix + "truncate-max-event-size", 1);
        long batch = size(line, prefix + "truncate-max-batch-size", event);
        return line.isOn(prefix + "truncate-enabled")
                ? new AuditSettings.Truncation(event, batch)
                : AuditSettings.Truncation.NONE;
    }

    private static long size(CommandLine line, String flag, long least) {
        long bytes = line.longNumber(flag);
        if (bytes < least) {
            line.problem(flag, "is not a number from " + least + " on");
        }
        return Math.max(bytes, least);
    }
}
