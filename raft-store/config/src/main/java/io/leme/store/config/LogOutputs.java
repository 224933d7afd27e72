package io.leme.store.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;

/// Where the log is written (etcd: `--log-outputs`).
///
/// @param rotation applies to each of the files
public record LogOutputs(
        boolean standardError,
        boolean standardOutput,
        List<Path> files,
        Optional<Rotation> rotation) {
    public static final LogOutputs DEFAULT =
            new LogOutputs(true, false, List.of(), Optional.empty());

    private static final long DEFAULT_MEGABYTES = 100;

    public LogOutputs {
        files = List.copyOf(files);
    }

    /// When a file becomes a backup, and how long that is kept (etcd:
    /// `--log-rotation-config-json`).
    ///
    /// @param maxAge zero for no limit
    /// @param maxBackups 0 for no limit
    /// @param localTime whether the names of backups have the local time, and not UTC
    public record Rotation(
            long maxBytes, Duration maxAge, int maxBackups, boolean localTime, boolean compress) {}

    /// `systemd/journal` is standard error, which systemd connects to the journal.
    static LogOutputs of(FlagValues values) {
        boolean error = false;
        boolean output = false;
        List<Path> files = new ArrayList<>();
        for (String target : values.list("--log-outputs")) {
            switch (target) {
                case "default", "stderr", "/dev/stderr", "systemd/journal" -> error = true;
                case "stdout", "/dev/stdout" -> output = true;
                default -> files.add(Path.of(target.replaceFirst("^file://(localhost)?", "")));
            }
        }
        if (files.isEmpty()) {
            values.warnNoEffect("--enable-log-rotation", "--log-outputs names no file");
        }
        boolean rotates = values.isOn("--enable-log-rotation") && !files.isEmpty();
        return new LogOutputs(error, output, files, rotates ? rotation(values) : Optional.empty());
    }

    private static Optional<Rotation> rotation(FlagValues values) {
        try {
            Map<String, Object> fields = fields(values.text("--log-rotation-config-json"));
            int megabytes = natural(fields, "maxsize");
            return Optional.of(
                    new Rotation(
                            (megabytes == 0 ? DEFAULT_MEGABYTES : megabytes) << 20,
                            Duration.ofDays(natural(fields, "maxage")),
                            natural(fields, "maxbackups"),
                            (Boolean) fields.getOrDefault("localtime", false),
                            (Boolean) fields.getOrDefault("compress", false)));
        } catch (YAMLException | ClassCastException malformed) {
            values.problem(
                    "--log-rotation-config-json",
                    "is not JSON such as " + values.defaultOf("--log-rotation-config-json"));
            return Optional.empty();
        }
    }

    /// The fields of a JSON object that are not null, with names in lower case.
    private static Map<String, Object> fields(String json) {
        Map<?, ?> object =
                new Yaml(new SafeConstructor(new LoaderOptions())).load(json.replace('\t', ' '));
        Map<String, Object> fields = new HashMap<>();
        if (object != null) {
            object.forEach((name, value) ->
                    fields.compute(("" + name).toLowerCase(Locale.ROOT), (_, _) -> value));
        }
        return fields;
    }

    private static int natural(Map<String, Object> fields, String name) {
        long number = ((Number) fields.getOrDefault(name, 0)).longValue();
        return Math.clamp(number, 0, Integer.MAX_VALUE);
    }
}
