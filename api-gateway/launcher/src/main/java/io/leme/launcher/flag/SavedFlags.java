package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.common.cli.FlagSpec;
import io.leme.common.digest.Digests;
import io.leme.common.syntax.GoBoolean;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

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

    public static final String ARCHIVE_URL = "--archive-url";
    public static final String ARCHIVE_KEY = "--archive-key-file";

    private static final Set<String> IDENTITY =
            Set.of(
                    "--name",
                    "--config",
                    "--bind-address",
                    "--advertise-address",
                    "--secure-port",
                    "--client-port",
                    "--peer-port",
                    "--wal-dir");

    private static final Set<String> OWN =
            Set.of(
                    "--listen-metrics-urls",
                    "--advertise-port",
                    "--tls-sni-cert-key",
                    JoinOptions.OWN_NAMES,
                    "--distributed-tracing-instance-id");

    private static final Set<String> FOR_ONE_START =
            Set.of(
                    "--data-dir",
                    "--join",
                    "--token",
                    "--token-file",
                    "--members",
                    "--force-new-cluster",
                    "--bump-revision",
                    "--moved",
                    "--moved-peers",
                    "--read-only",
                    "--local-settings",
                    "--accept-older-keys",
                    "--v",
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
            if (isIdentity(flag) || OWN.contains(flag)) {
                saved.own.put(flag, line.all(flag));
            } else if (!FOR_ONE_START.contains(flag)) {
                saved.addShared(flag, line);
            }
        }
        return saved;
    }

    private void addShared(String flag, CommandLine line) {
        if (namesFile(line.flag(flag))) {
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

        all.forEach((flag, values) -> {
            if (line.declares(flag)) {
                line.assume(flag, values);
            } else {
                line.problem("the cluster runs with " + flag + ", which needs a later release");
            }
        });
        line.given().stream().filter(flag -> unsets(line, flag)).forEach(line::forget);
    }

    /// Whether an empty value removes the flag. It does not if the flag has a default, because the
    /// empty value can then have a meaning of its own.
    public static boolean unsets(CommandLine line, String flag) {
        return line.text(flag).isEmpty() && line.flag(flag).defaultValue().isEmpty();
    }

    /// Whether a flag says who or where a machine is, and so is remembered also beside a file.
    public static boolean isIdentity(String flag) {
        return IDENTITY.contains(flag);
    }

    /// Whether all machines have to agree on a flag.
    public static boolean isShared(String flag) {
        return !isIdentity(flag) && !OWN.contains(flag) && !FOR_ONE_START.contains(flag);
    }

    /// Whether a flag names a file that is read.
    public static boolean namesFile(FlagSpec flag) {
        return flag.valueName().equals("FILE") && !flag.name().equals("--audit-log-path");
    }

    public SavedFlags only(Predicate<String> keep) {
        var kept = new SavedFlags(new TreeMap<>(own), new TreeMap<>(shared), new TreeMap<>(files));
        Stream.of(kept.own, kept.shared, kept.files)
                .forEach(each -> each.keySet().removeIf(keep.negate()));
        return kept;
    }

    /// A digest of each shared value and file, by flag.
    public Map<String, String> digests(UpDataDirectory data) throws IOException {
        Map<String, String> digests = new TreeMap<>();
        shared.forEach(
                (flag, values) -> digests.put(flag, Digests.sha256Hex(String.join(",", values))));
        for (Map.Entry<String, String> each : files.entrySet()) {
            Path file = data.root().resolve(each.getValue());
            if (Files.isRegularFile(file)) {
                digests.put(each.getKey(), Digests.sha256Hex(Files.readAllBytes(file)));
            }
        }
        return digests;
    }

    /// The flags in which two results of [#digests] differ.
    public static List<String> differences(Map<String, String> one, Map<String, String> other) {
        return Stream.concat(one.keySet().stream(), other.keySet().stream())
                .distinct()
                .sorted()
                .filter(flag -> !Objects.equals(one.get(flag), other.get(flag)))
                .toList();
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

    /// Empty without an archive.
    public String archiveUrl() {
        return shared.getOrDefault(ARCHIVE_URL, List.of("")).getLast();
    }

    public boolean hasPlainArchive() {
        return !archiveUrl().isEmpty() && !files.containsKey(ARCHIVE_KEY);
    }

    public boolean hasEncryptedArchive() {
        return !archiveUrl().isEmpty() && files.containsKey(ARCHIVE_KEY);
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
