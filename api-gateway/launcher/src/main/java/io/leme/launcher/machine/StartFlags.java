package io.leme.launcher.machine;

import io.leme.common.cli.CommandLine;
import io.leme.launcher.flag.JoinOptions;
import io.leme.launcher.flag.MoveOptions;
import io.leme.launcher.flag.SavedFlags;
import io.leme.launcher.flag.UpConfigFile;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.flag.UpSettings;
import io.leme.machinery.codec.syntax.YamlScalar;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The flags of one start of `leme up`, and where they come from. In the order of precedence: the
/// settings of the cluster, the command line, the file of `--config`, and the last start.
///
/// @param all the flags from all of them
/// @param typed the command line
/// @param stated the flags of the command line and the file
/// @param configured the names of those in the file
/// @param remembered the names of those that are in force only because of the last start
public record StartFlags(
        UpSettings settings,
        CommandLine all,
        Map<String, List<String>> typed,
        SavedFlags stated,
        Set<String> configured,
        Set<String> remembered) {
    private static final Logger LOG = LoggerFactory.getLogger(StartFlags.class);
    private static final String NAME = "--name";
    private static final String CONFIG = "--config";
    private static final String LOG_FORMAT = "--logging-format";

    /// Joins a cluster or moves the machine first, if the command line asks for it.
    ///
    /// @throws io.leme.common.cli.UsageException with all problems
    public static StartFlags of(CommandLine line, InstantSource clock)
            throws IOException, InterruptedException {
        StartFlags flags = of(line, Optional.of(clock), Optional.empty());
        new Move(flags.settings.data()).begin(flags.settings, new MoveOptions(line));
        return flags;
    }

    /// @param clock for a join; empty to make none
    /// @param earlier the flags with which this process has set up its log
    private static StartFlags of(
            CommandLine line, Optional<InstantSource> clock, Optional<SavedFlags> earlier)
            throws IOException, InterruptedException {
        Map<String, List<String>> typed = new LinkedHashMap<>();
        line.given().forEach(flag -> typed.put(flag, line.all(flag)));
        if (!line.isGiven(CONFIG) && !UpDataDirectory.isUnused(line)) {
            files(line)
                    .flags()
                    .map(last -> last.own().get(CONFIG))
                    .ifPresent(file -> line.assume(CONFIG, file));
        }
        Set<String> configured = new TreeSet<>(addConfigFile(line));
        if (configured.contains(NAME) && !UpDataDirectory.isUnused(line)) {
            keepName(line);
        }
        if (clock.isPresent()) {
            new Join(new JoinOptions(line), files(line), clock.get()).run();
        }
        if (!UpDataDirectory.isUnused(line)) {
            new Move(UpDataDirectory.of(line)).chooseAddress(new MoveOptions(line));
            if (files(line).hasJoined()) {
                new JoinOptions(line).keepNamesApart(configured);
            }
        }
        SavedFlags stated = SavedFlags.of(line).only(flag -> !SavedFlags.unsets(line, flag));
        Set<String> remembered = new TreeSet<>();
        if (!UpDataDirectory.isUnused(line)) {
            List<String> before = line.given();
            Optional<SavedFlags> ofCluster =
                    files(line)
                            .settings()
                            .filter(_ -> !line.isOn("--local-settings"))
                            .map(MachineFiles.Installed::flags);
            lastStart(line, ofCluster.isPresent()).ifPresent(flags -> flags.addTo(line));
            line.given().stream()
                    .filter(flag -> !before.contains(flag) && !SavedFlags.isIdentity(flag))
                    .forEach(remembered::add);
            if (!remembered.isEmpty()) {
                LOG.info("Using {} as at the last start", String.join(", ", remembered));
            }
            if (ofCluster.isPresent()) {
                LOG.info("Using the cluster's settings, which 'leme settings show' prints");
                line.given().stream().filter(SavedFlags::isShared).forEach(line::forget);
                ofCluster.get().addTo(line);
            }
        }
        earlier.ifPresent(flags -> {
            line.forget(LOG_FORMAT);
            flags.only(LOG_FORMAT::equals).addTo(line);
        });
        return new StartFlags(UpSettings.of(line), line, typed, stated, configured, remembered);
    }

    private static MachineFiles files(CommandLine line) {
        return new MachineFiles(UpDataDirectory.of(line));
    }

    private static Set<String> addConfigFile(CommandLine line) {
        Optional<Path> file = line.path(CONFIG).map(Path::toAbsolutePath);
        if (file.isEmpty()) {
            return Set.of();
        }
        line.forget(CONFIG);
        line.assume(CONFIG, List.of(file.get().toString()));
        CommandLine config = UpConfigFile.read(file.get());
        config.given().forEach(flag -> line.assume(flag, config.all(flag)));
        return Set.copyOf(config.given());
    }

    /// A member keeps its name for good, also one that has got `true` from `name: y`.
    private static void keepName(CommandLine line) throws IOException {
        String converted = YamlScalar.canonical(line.text(NAME));
        if (files(line).saved().filter(each -> each.name().equals(converted)).isPresent()) {
            line.forget(NAME);
            line.assume(NAME, List.of(converted));
        }
    }

    /// With a config file, only the machine's identity and the flags from its join are remembered.
    private static Optional<SavedFlags> lastStart(CommandLine line, boolean clusterHasSettings)
            throws IOException {
        boolean hasFile = line.path(CONFIG).isPresent();
        boolean keepsShared = !clusterHasSettings && (!hasFile || files(line).hasJoined());
        return files(line)
                .flags()
                .map(last ->
                        last.only(flag ->
                                SavedFlags.isShared(flag)
                                        ? keepsShared
                                        : !hasFile || SavedFlags.isIdentity(flag)));
    }

    /// The same start, after the settings of the cluster have changed. The format of the log stays,
    /// and `leme status` asks for a restart.
    public StartFlags again() throws IOException, InterruptedException {
        CommandLine line = UpSettings.commandLine(List.of());
        typed.forEach(line::assume);
        settings.machine().flags().only(SavedFlags::isIdentity).own().forEach(line::assume);
        return of(line, Optional.empty(), Optional.of(settings.machine().flags()));
    }

    /// The same start in a directory that was made for it.
    public StartFlags in(Path directory) {
        UpSettings there = UpSettings.of(all, new UpDataDirectory(directory));
        return new StartFlags(there, all, typed, stated, configured, remembered);
    }

    /// The flags that the next start remembers. Those of the config file are left out, except the
    /// machine's identity, so that removing one from the file ends it.
    SavedFlags toRemember() {
        return settings.machine()
                .flags()
                .only(flag -> SavedFlags.isIdentity(flag) || !configured.contains(flag));
    }
}
