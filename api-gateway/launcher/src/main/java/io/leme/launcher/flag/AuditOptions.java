package io.leme.launcher.flag;

import io.leme.gateway.config.AuditSettings;
import io.leme.launcher.flag.option.FlagChecks;
import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionValues;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The options of `leme gateway` and `leme up` about audit, with the defaults of kube-apiserver.
final class AuditOptions {
    private static final String EVENT_VERSION = "audit.k8s.io/v1";
    private static final long MEGABYTE = 1 << 20;

    private static final Option POLICY =
            new Option("--audit-policy-file", "FILE", "Says what is audited.");
    private static final Option PATH =
            new Option("--audit-log-path", "FILE", "Where events are logged; - for stdout.");
    private static final Option FORMAT =
            new Option("--audit-log-format", "FORMAT", "json", "json or legacy.");
    private static final Option MAX_SIZE =
            new Option(
                    "--audit-log-maxsize",
                    "MB",
                    "100",
                    "Size at which the log is rotated; 0: never.");
    private static final Option MAX_BACKUPS =
            new Option("--audit-log-maxbackup", "NUMBER", "100", "Rotated logs to keep; 0: all.");
    private static final Option MAX_AGE =
            new Option("--audit-log-maxage", "DAYS", "366", "Age of rotated logs to keep; 0: any.");
    private static final Option COMPRESS =
            Option.ofSwitch("--audit-log-compress", "false", "Compresses rotated logs.");
    private static final Option KUBECONFIG =
            new Option(
                    "--audit-webhook-config-file", "FILE", "Kubeconfig of a receiver of events.");
    private static final Option BACKOFF =
            new Option(
                            "--audit-webhook-initial-backoff",
                            "DURATION",
                            "10s",
                            "Pause before the first retry.")
                    .orNamed("--audit-webhook-batch-initial-backoff");
    private static final Backend LOG =
            new Backend("log", new Defaults("blocking", "1", "0s", "false", "0", "0"));
    private static final Backend WEBHOOK =
            new Backend("webhook", new Defaults("batch", "400", "30s", "true", "10", "15"));

    static final List<Option> ALL =
            Stream.of(
                            List.of(POLICY, PATH, FORMAT, MAX_SIZE, MAX_BACKUPS, MAX_AGE, COMPRESS),
                            LOG.all(),
                            List.of(KUBECONFIG, BACKOFF),
                            WEBHOOK.all())
                    .flatMap(List::stream)
                    .toList();

    private AuditOptions() {}

    static AuditSettings settings(OptionValues values, FlagChecks checks, List<String> notices) {
        var reader = new Reader(values, checks.problems());
        Optional<Path> policy = checks.file(POLICY.name(), values.path(POLICY));
        var log = values.path(PATH).map(path -> log(path, reader));
        var webhook =
                checks.file(KUBECONFIG.name(), values.path(KUBECONFIG))
                        .map(kubeconfig ->
                                new AuditSettings.Webhook(
                                        kubeconfig,
                                        values.duration(BACKOFF),
                                        WEBHOOK.mode(reader),
                                        WEBHOOK.truncation(reader)));
        boolean hasBackend = log.isPresent() || webhook.isPresent();
        if (policy.isEmpty() && hasBackend) {
            notices.add("no audit events are recorded without " + POLICY.name());
        } else if (policy.isPresent() && !hasBackend) {
            notices.add(
                    "no audit events are recorded without %s or %s"
                            .formatted(PATH.name(), KUBECONFIG.name()));
        }
        return new AuditSettings(policy, log, webhook);
    }

    private static AuditSettings.Log log(Path path, Reader reader) {
        var rotation =
                new AuditSettings.Rotation(
                        reader.count(MAX_SIZE, 0) * MEGABYTE,
                        reader.count(MAX_BACKUPS, 0),
                        Duration.ofDays(reader.count(MAX_AGE, 0)),
                        reader.values().isOn(COMPRESS));
        return new AuditSettings.Log(
                path.toString().equals("-") ? Optional.empty() : Optional.of(path.toAbsolutePath()),
                reader.oneOf(FORMAT, "json", "legacy").equals("legacy"),
                rotation,
                LOG.mode(reader),
                LOG.truncation(reader));
    }

    private record Defaults(
            String mode,
            String maxSize,
            String maxWait,
            String throttle,
            String qps,
            String burst) {}

    /// The options that the log and the webhook both have.
    private static final class Backend {
        private final List<Option> all = new ArrayList<>();
        private final String prefix;
        private final Option version;
        private final Option mode;
        private final Option bufferSize;
        private final Option maxSize;
        private final Option maxWait;
        private final Option throttle;
        private final Option qps;
        private final Option burst;
        private final Option truncate;
        private final Option maxEventBytes;
        private final Option maxBatchBytes;

        Backend(String name, Defaults defaults) {
            prefix = "--audit-" + name + "-";
            version = add("version", "VERSION", EVENT_VERSION, "Of the events.");
            mode = add("mode", "MODE", defaults.mode(), "batch, blocking or blocking-strict.");
            bufferSize = add("batch-buffer-size", "NUMBER", "10000", "Events that may wait.");
            maxSize = add("batch-max-size", "NUMBER", defaults.maxSize(), "Events of a batch.");
            maxWait = add("batch-max-wait", "DURATION", defaults.maxWait(), "For a batch to fill.");
            throttle =
                    add(
                            "batch-throttle-enable",
                            "",
                            defaults.throttle(),
                            "Limits the rate of batches.");
            qps = add("batch-throttle-qps", "NUMBER", defaults.qps(), "Batches a second.");
            burst = add("batch-throttle-burst", "NUMBER", defaults.burst(), "Batches at once.");
            truncate = add("truncate-enabled", "", "false", "Limits sizes as follows.");
            maxEventBytes =
                    add(
                            "truncate-max-event-size",
                            "BYTES",
                            "102400",
                            "A larger event loses its bodies.");
            maxBatchBytes =
                    add("truncate-max-batch-size", "BYTES", "10485760", "A larger batch is split.");
        }

        private Option add(String name, String valueName, String defaultValue, String help) {
            all.add(new Option(prefix + name, valueName, defaultValue, help));
            return all.getLast();
        }

        List<Option> all() {
            return all;
        }

        AuditSettings.Mode mode(Reader reader) {
            String _ = reader.oneOf(version, EVENT_VERSION);
            String chosen = reader.oneOf(mode, "batch", "blocking", "blocking-strict");
            if (!chosen.equals("batch")) {
                return new AuditSettings.Mode.Blocking(chosen.equals("blocking-strict"));
            }
            return new AuditSettings.Mode.Batch(
                    reader.count(bufferSize, 1),
                    reader.count(maxSize, 1),
                    reader.values().duration(maxWait),
                    reader.values().isOn(throttle)
                            ? Optional.of(
                                    new AuditSettings.Throttle(
                                            reader.rate(qps), reader.count(burst, 1)))
                            : Optional.empty());
        }

        AuditSettings.Truncation truncation(Reader reader) {
            long event = reader.number(maxEventBytes, 1, Long.MAX_VALUE);
            var limits =
                    new AuditSettings.Truncation(
                            event, reader.number(maxBatchBytes, event, Long.MAX_VALUE));
            return reader.values().isOn(truncate) ? limits : AuditSettings.Truncation.NONE;
        }
    }

    /// Reads values, and reports those that are not allowed.
    private record Reader(OptionValues values, List<String> problems) {
        String oneOf(Option option, String... allowed) {
            if (!List.of(allowed).contains(values.text(option))) {
                refuse(option, "one of " + String.join(", ", allowed));
            }
            return values.text(option);
        }

        int count(Option option, int least) {
            return (int) number(option, least, Integer.MAX_VALUE);
        }

        long number(Option option, long least, long most) {
            try {
                long number = Long.parseLong(values.text(option));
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

        double rate(Option option) {
            try {
                double rate = Double.parseDouble(values.text(option));
                if (rate > 0 && Double.isFinite(rate)) {
                    return rate;
                }
            } catch (NumberFormatException _) {
                // Reported below.
            }
            refuse(option, "a positive number");
            return 1;
        }

        private void refuse(Option option, String expected) {
            problems.add(
                    "%s: '%s' is not %s".formatted(option.name(), values.text(option), expected));
        }
    }
}
