package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.common.syntax.GoBoolean;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The flags that a machine with peers or real nodes remembers, so that a start without them
/// changes nothing.
///
/// @param own those of this machine alone
/// @param shared those that a new machine inherits
/// @param files paths by flag, relative if they are in the data directory, so that it can be moved.
///   A new machine inherits a copy of each file.
public record SavedFlags(
        Map<String, List<String>> own,
        Map<String, List<String>> shared,
        Map<String, String> files) {
    private static final Logger LOG = LoggerFactory.getLogger(SavedFlags.class);
    private static final Set<String> OWN =
            Set.of(
                    "--name",
                    "--bind-address",
                    "--advertise-address",
                    "--secure-port",
                    "--client-port",
                    "--peer-port",
                    "--listen-metrics-urls");
    private static final Set<String> FOR_ONE_START =
            Set.of(
                    "--data-dir",
                    "--join",
                    "--token",
                    "--token-file",
                    "--members",
                    "--force-new-cluster",
                    "--moved",
                    "--moved-peers",
                    "--read-only",
                    "--exit-on-stdin-close");

    private static final Set<String> OF_WORKERS =
            Set.of(
                    "--workers",
                    "--cluster-cidr",
                    "--control-plane-endpoint",
                    "--image-repository",
                    "--token-ttl",
                    "--disable-force-detach-on-timeout");

    public static SavedFlags of(CommandLine line) {
        var saved = new SavedFlags(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        for (String flag : line.given()) {
            if (OWN.contains(flag)) {
                saved.own.put(flag, line.all(flag));
            } else if (!FOR_ONE_START.contains(flag)) {
                saved.addShared(flag, line);
            }
        }
        return saved;
    }

    private void addShared(String flag, CommandLine line) {
        if (line.flag(flag).valueName().equals("FILE") && !flag.equals("--audit-log-path")) {
            Path root = UpDataDirectory.of(line).root();
            line.path(flag)
                    .map(file -> file.toAbsolutePath().normalize())
                    .map(file -> file.startsWith(root) ? root.relativize(file) : file)
                    .ifPresent(file -> files.put(flag, file.toString()));
        } else {
            shared.put(flag, line.all(flag));
        }
    }

    /// Adds the flags that the line does not have, and drops those that `--flag=` unsets.
    public void addTo(CommandLine line) {
        Map<String, List<String>> all = new TreeMap<>(shared);
        all.putAll(own);
        Path root = UpDataDirectory.of(line).root();
        files.forEach((flag, file) -> all.put(flag, List.of(root.resolve(file).toString())));
        if (line.isOn("--read-only")) {
            all.remove("--controllers");
        }
        if (line.isOn("--read-only") || (line.isGiven("--workers") && !line.isOn("--workers"))) {
            all.keySet().removeAll(OF_WORKERS);
        }
        line.given().forEach(all::remove);
        if (!all.isEmpty()) {
            LOG.info("Using {} as at the last start", String.join(", ", all.keySet()));
        }
        all.forEach((flag, values) -> {
            if (line.declares(flag)) {
                line.assume(flag, values);
            } else {
                line.problem("the cluster runs with " + flag + ", which needs a later release");
            }
        });
        // Where there is a default, an empty value can have a meaning of its own.
        line.given().stream()
                .filter(flag ->
                        line.text(flag).isEmpty() && line.flag(flag).defaultValue().isEmpty())
                .forEach(line::forget);
    }

    public SavedFlags withShared(String flag, String value) {
        Map<String, List<String>> more = new TreeMap<>(shared);
        more.put(flag, List.of(value));
        return new SavedFlags(own, more, files);
    }

    public boolean isOn(String flag) {
        return shared.containsKey(flag)
                && GoBoolean.parse(shared.get(flag).getLast().toLowerCase(Locale.ROOT))
                        .orElse(false);
    }

    /// The contents of [#files], by flag.
    public Map<String, byte[]> readFiles(UpDataDirectory data) throws IOException {
        Map<String, byte[]> contents = new TreeMap<>();
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = data.root().resolve(file.getValue());
            if (!Files.isRegularFile(path)) {
                throw new IOException(file.getKey() + ": " + path + " is not a regular file");
            }
            contents.put(file.getKey(), Files.readAllBytes(path));
        }
        return contents;
    }
}
