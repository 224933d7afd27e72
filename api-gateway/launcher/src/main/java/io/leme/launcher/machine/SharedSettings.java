package io.leme.launcher.machine;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.UsageException;
import io.leme.gateway.configfile.ConfigField;
import io.leme.gateway.configfile.ConfigFileException;
import io.leme.gateway.server.StartupException;
import io.leme.launcher.flag.SavedFlags;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.flag.UpSettings;
import io.leme.machinery.pki.ClusterKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This machine's copy of the settings that `leme settings` has published. They take effect with
/// its next start, but for a changed token file, because an ended token must not wait for that.
///
/// Threads: one at a time.
final class SharedSettings {
    private static final Logger LOG = LoggerFactory.getLogger(SharedSettings.class);

    static final String KEY = "leme/cluster/settings";

    /// The id of settings that replace those in a restored store, which grant [EndedAccess].
    static final String RESTORED = "restored";

    static final String TOKENS = "--token-auth-file";

    /// The flags whose files the gateway reads again while it runs.
    private static final Set<String> RELOADED =
            Set.of(
                    TOKENS,
                    "--client-ca-file",
                    "--requestheader-client-ca-file",
                    "--service-account-key-file",
                    "--authentication-config",
                    "--authorization-config",
                    "--tls-cert-file",
                    "--tls-private-key-file",
                    "--kubelet-client-certificate",
                    "--kubelet-client-key");

    private static final int MAX_ROUNDS_BETWEEN_CHECKS = 30;

    private final MachineContext context;
    private final UpDataDirectory data;
    private final MachineFiles files;
    private final SealedValue<Content> stored;
    private final Map<String, String> loaded;
    private final RoundBackoff settingsChecks = new RoundBackoff(MAX_ROUNDS_BETWEEN_CHECKS);
    private final RoundBackoff fileChecks = new RoundBackoff(MAX_ROUNDS_BETWEEN_CHECKS);
    private final Map<String, List<JsonNode>> fixedParts = new TreeMap<>();
    private volatile SavedFlags inForce;
    private Map<String, String> lastOnDisk = Map.of();
    private String seen;
    private String refusal = "";

    /// @param files contents by flag
    record Content(Map<String, List<String>> flags, Map<String, byte[]> files) {}

    SharedSettings(MachineContext context) throws IOException {
        this.context = context;
        this.data = context.data();
        this.files = new MachineFiles(data);
        this.stored = new SealedValue<>(context, KEY, Content.class);
        this.inForce = context.machine().flags();
        this.loaded = new TreeMap<>(inForce.digests(data));
        loaded.keySet().forEach(flag -> fixedParts.put(flag, fixedPart(flag)));
        this.seen = files.settings().map(MachineFiles.Installed::id).orElse("");
    }

    /// Installs the published settings, unless this machine could not start with them.
    void follow(ClusterKeys keys) throws IOException {
        String installed = files.settings().map(MachineFiles.Installed::id).orElse("");
        var version = stored.follow(keys, installed, () -> content(current()));
        if (installed.equals(RESTORED)) {
            if (context.isWritable() && publish(content(current()), keys)) {
                files.save(new MachineFiles.Installed("", current()));
            }
            return;
        }
        // A rehearsal must not get the settings of its original, which name that one's archive.
        if (version.isEmpty() || context.rehearsal()) {
            return;
        }
        if (!version.get().id().equals(seen)) {
            seen = version.get().id();
            settingsChecks.reset();
        }
        if (settingsChecks.isDue()) {
            install(seen, version.get().content().orElseThrow());
        }
    }

    private void install(String id, Content content) throws IOException {
        SavedFlags flags = files.stage(content);
        try {
            context.checks().check(settingsWith(flags));
        } catch (UsageException | StartupException wrong) {
            refusal = String.valueOf(wrong.getMessage());
            return;
        }
        String oldTokens = current().digests(data).get(TOKENS);
        files.save(new MachineFiles.Installed(id, flags));
        refusal = "";
        LOG.info("Installed the cluster's settings");
        boolean serves = context.encryption().get().isPresent();
        if (serves
                && !context.machine().localSettings()
                && context.settings().gateway().tokens().filter(Files::isRegularFile).isPresent()
                && !Objects.equals(oldTokens, flags.digests(data).get(TOKENS))) {
            useTokensOf(flags);
        }
    }

    /// Gives the running gateway, and the next backup, the token file of these settings.
    private void useTokensOf(SavedFlags flags) throws IOException {
        inForce = withTokens(inForce, flags);
        loaded.remove(TOKENS);
        loaded.putAll(flags.only(TOKENS::equals).digests(data));
        Optional<SavedFlags> announced = files.read(MachineFiles.FLAGS_IN_FORCE, SavedFlags.class);
        if (announced.isPresent()) {
            files.write(MachineFiles.FLAGS_IN_FORCE, withTokens(announced.get(), flags));
        }
    }

    private static SavedFlags withTokens(SavedFlags flags, SavedFlags source) {
        SavedFlags next = flags.only(flag -> !flag.equals(TOKENS));
        next.files().putAll(source.only(TOKENS::equals).files());
        return next;
    }

    /// The token file that is in force in place of the one of the start. Any thread may ask.
    Optional<Path> tokenFile(Path ofStart) {
        SavedFlags flags = inForce;
        return flags.equals(context.machine().flags())
                ? Optional.of(ofStart)
                : Optional.ofNullable(flags.files().get(TOKENS)).map(data.root()::resolve);
    }

    /// What the gateway reads only at its start, in a file that it reloads. It ignores the whole
    /// file when that changes.
    private List<JsonNode> fixedPart(String flag) {
        if (!flag.matches("--(authentication|authorization)-config")) {
            return List.of();
        }
        JsonNode file =
                ConfigField.read(data.root().resolve(inForce.files().getOrDefault(flag, "")))
                        .value();
        Stream<JsonNode> types =
                file.path("authorizers")
                        .valueStream()
                        .map(each -> each.path("type"))
                        .filter(type -> !type.asText().equals("Webhook"))
                        .sorted(Comparator.comparing(JsonNode::asText));
        return Stream.concat(Stream.of(file.path("anonymous")), types).toList();
    }

    /// Returns the settings that this machine would have with these shared flags.
    ///
    /// @throws UsageException with all problems
    UpSettings settingsWith(SavedFlags shared) {
        CommandLine line = UpSettings.commandLine(List.of("--data-dir=" + data.root()));
        context.machine().flags().only(flag -> !SavedFlags.isShared(flag)).addTo(line);
        shared.addTo(line);
        return UpSettings.of(line);
    }

    /// The published settings, or else those of this machine.
    SavedFlags current() throws IOException {
        return files.settings()
                .map(MachineFiles.Installed::flags)
                .orElse(context.machine().flags().only(SavedFlags::isShared));
    }

    Content content(SavedFlags flags) throws IOException {
        return new Content(flags.shared(), flags.readFiles(data));
    }

    /// @return false if another change has come first
    boolean publish(Content content, ClusterKeys keys) throws IOException {
        return stored.write(content, keys);
    }

    /// The digests of the shared flags and files that are in force. A file that has changed counts
    /// only if the gateway takes it.
    Map<String, String> loaded() throws IOException {
        Map<String, String> onDisk = inForce.digests(data);
        List<String> changed =
                SavedFlags.differences(loaded, onDisk).stream()
                        .filter(RELOADED::contains)
                        .filter(onDisk::containsKey)
                        .toList();
        if (!onDisk.equals(lastOnDisk)) {
            lastOnDisk = onDisk;
            fileChecks.reset();
        }
        if (!changed.isEmpty() && fileChecks.isDue()) {
            try {
                boolean asStarted = inForce.equals(context.machine().flags());
                context.checks()
                        .check(
                                asStarted
                                        ? context.settings()
                                        : settingsWith(inForce.only(SavedFlags::isShared)));
                changed.stream()
                        .filter(flag ->
                                fixedPart(flag).equals(fixedParts.getOrDefault(flag, List.of())))
                        .forEach(flag -> loaded.put(flag, onDisk.get(flag)));
            } catch (StartupException | ConfigFileException invalid) {
                LOG.debug("A changed file is not loaded", invalid);
            }
        }
        return Map.copyOf(loaded);
    }

    /// The digests of the flags and files as [#loaded] has last found them, in force or not.
    Map<String, String> lastOnDisk() {
        return lastOnDisk;
    }

    boolean isRefused() {
        return !refusal.isEmpty();
    }

    MachineFacts.Settings facts() throws IOException {
        StartFlags start = context.start();
        Map<String, String> next = current().digests(data);
        Map<String, String> stated = start.stated().digests(data);
        // A config file with shared settings is taken to list all of them.
        boolean whole = start.configured().stream().anyMatch(SavedFlags::isShared);
        // On a machine that has joined, the names of its file only add to the cluster's.
        Set<String> unstated = files.hasJoined() ? Set.of("--tls-san") : Set.of();
        List<String> overridden =
                files.settings().isEmpty()
                        ? List.of()
                        : SavedFlags.differences(stated, next).stream()
                                .filter(flag ->
                                        stated.containsKey(flag)
                                                || (whole && !unstated.contains(flag)))
                                .toList();
        return new MachineFacts.Settings(
                seen,
                refusal,
                SavedFlags.differences(loaded(), next),
                List.copyOf(stated.keySet()),
                start.remembered().stream()
                        .filter(flag -> seen.isEmpty() || !SavedFlags.isShared(flag))
                        .toList(),
                files.hasJoined(),
                overridden);
    }
}
