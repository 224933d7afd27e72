package io.leme.launcher.machine;

import io.leme.common.cli.CommandLine;
import io.leme.common.cli.UsageException;
import io.leme.gateway.server.StartupException;
import io.leme.launcher.flag.SavedFlags;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.flag.UpSettings;
import io.leme.machinery.pki.ClusterKeys;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This machine's copy of the settings that `leme settings` has published. They take effect with
/// its next start.
///
/// Threads: one at a time.
final class SharedSettings {
    private static final Logger LOG = LoggerFactory.getLogger(SharedSettings.class);

    /// The flags whose files the gateway reads again while it runs.
    private static final Set<String> RELOADED =
            Set.of(
                    "--token-auth-file",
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
    private Map<String, String> lastOnDisk = Map.of();
    private String seen;
    private String refusal = "";

    /// @param files contents by flag
    record Content(Map<String, List<String>> flags, Map<String, byte[]> files) {}

    SharedSettings(MachineContext context) throws IOException {
        this.context = context;
        this.data = context.data();
        this.files = new MachineFiles(data);
        this.stored = new SealedValue<>(context, "leme/cluster/settings", Content.class);
        this.loaded = new TreeMap<>(context.machine().flags().digests(data));
        this.seen = files.settings().map(MachineFiles.Installed::id).orElse("");
    }

    /// Installs the published settings, unless this machine could not start with them.
    void follow(ClusterKeys keys) throws IOException {
        String installed = files.settings().map(MachineFiles.Installed::id).orElse("");
        var version = stored.follow(keys, installed, () -> content(current()));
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
        files.save(new MachineFiles.Installed(id, flags));
        refusal = "";
        LOG.info("Installed the cluster's settings");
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
        Map<String, String> onDisk = context.machine().flags().digests(data);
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
                context.checks().check(context.settings());
                changed.forEach(flag -> loaded.put(flag, onDisk.get(flag)));
            } catch (StartupException invalid) {
                LOG.debug("A changed file is not loaded", invalid);
            }
        }
        return Map.copyOf(loaded);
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
