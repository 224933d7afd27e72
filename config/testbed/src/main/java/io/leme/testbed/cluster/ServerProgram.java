package io.leme.testbed.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A server program that accepts etcd's flags.
///
/// @param name shown in reports
/// @param command starts the program; the flags of its cluster are appended
/// @param lastFlags follow those of its cluster, and override them
/// @param snapshotCommand to which `restore` and its arguments are appended
/// @param javaOptions those of the terminal commands of `leme up`
/// @param earlier a release that runs beside this program, and takes turns with it
public record ServerProgram(
        String name,
        Kind kind,
        List<String> command,
        List<String> lastFlags,
        List<String> snapshotCommand,
        List<String> javaOptions,
        Optional<ServerProgram> earlier) {
    private static final Pattern VERSION = Pattern.compile("Version: *(\\S+)");

    public enum Kind {
        LEME,
        ETCD,
        /// `leme up`, which takes its own flags, and whose clients call its gateway.
        GATEWAY,
        /// Supports only unary KV calls, which it answers without storing anything.
        CEILING
    }

    private ServerProgram(
            String name,
            Kind kind,
            List<String> command,
            List<String> snapshot,
            List<String> options) {
        this(name, kind, command, List.of(), snapshot, options, Optional.empty());
    }

    /// etcd, or a program that accepts its flags, by name on the `PATH` or by path. Snapshots are
    /// restored by the `etcdutl` beside it or on the `PATH`, or else by `etcdctl`, which could do
    /// that before etcd 3.6.
    public static ServerProgram etcd(String name, String binary) {
        Path beside = Path.of(binary).resolveSibling("etcdutl");
        String tool =
                Files.isExecutable(beside)
                        ? beside.toString()
                        : SystemCommand.exists("etcdutl") ? "etcdutl" : "etcdctl";
        return new ServerProgram(
                name, Kind.ETCD, List.of(binary), List.of(tool, "snapshot"), List.of());
    }

    /// Leme's store. It is started through the launcher `leme` if `LEME_HOME` is set, else from the
    /// class path of this process.
    ///
    /// @param javaOptions appended to the launcher's own
    public static ServerProgram leme(List<String> javaOptions) {
        return new ServerProgram(
                "leme",
                Kind.LEME,
                lemeCommand("io.leme.store.StoreMain", javaOptions, "store"),
                lemeCommand("io.leme.store.SnapshotMain", javaOptions, "snapshot"),
                List.of());
    }

    public static ServerProgram gateway(List<String> javaOptions) {
        return new ServerProgram(
                "gateway", Kind.GATEWAY, lemeUpCommand(javaOptions), List.of(), javaOptions);
    }

    /// A KV service that does nothing, with the JVM options of the store.
    public static ServerProgram ceiling(List<String> javaOptions) {
        var command =
                lemeCommand("io.leme.bench.ceiling.CeilingMain", javaOptions, "bench", "ceiling");
        return new ServerProgram("ceiling", Kind.CEILING, command, List.of(), List.of());
    }

    /// The store of another release.
    ///
    /// @param launcher its program `leme`
    public static ServerProgram lemeOf(Path launcher, List<String> javaOptions) {
        return lemeOf("earlier leme", launcher, javaOptions);
    }

    public static ServerProgram lemeOf(String name, Path launcher, List<String> javaOptions) {
        List<String> store = releaseCommand(launcher, javaOptions, "store");
        return new ServerProgram(
                name, Kind.LEME, store, List.of(launcher.toString(), "snapshot"), List.of());
    }

    /// The name, and the version if the program is one word and reports one.
    public String title() {
        String text =
                command.size() == 1 ? SystemCommand.output(command.getFirst(), "--version") : "";
        Matcher version = VERSION.matcher(text);
        return version.find() ? name + " " + version.group(1) : name;
    }

    public boolean isEtcd() {
        return kind == Kind.ETCD;
    }

    /// Whether one member's damaged file, slow or full disk, or blocked port must not affect the
    /// others. etcd and earlier releases do not promise that.
    public boolean containsFaults() {
        return !isEtcd() && earlier.isEmpty();
    }

    /// The same program with one more flag.
    public ServerProgram with(String flag) {
        List<String> longer = Stream.concat(command.stream(), Stream.of(flag)).toList();
        return new ServerProgram(
                name, kind, longer, lastFlags, snapshotCommand, javaOptions, earlier);
    }

    public ServerProgram withLastFlags(List<String> flags) {
        return new ServerProgram(name, kind, command, flags, snapshotCommand, javaOptions, earlier);
    }

    /// The state stays in format 1, so that each member can go back to the earlier release.
    public ServerProgram beside(ServerProgram release) {
        List<String> limited = with("--max-storage-format=1").command;
        var other = Optional.of(release.withLastFlags(lastFlags));
        return new ServerProgram(
                name, kind, limited, lastFlags, snapshotCommand, javaOptions, other);
    }

    /// The command `leme up`, to which the caller may add.
    public static List<String> lemeUpCommand(List<String> javaOptions) {
        List<String> command = lemeCommand("io.leme.launcher.LemeMain", javaOptions);
        command.add("up");
        return command;
    }

    /// The program `leme`, to which the caller adds a client's command such as `member invite`.
    public static List<String> lemeTerminalCommand(List<String> javaOptions) {
        return lemeCommand("io.leme.launcher.TerminalMain", javaOptions);
    }

    /// The command `leme promote`.
    public static List<String> lemePromoteCommand(List<String> javaOptions) {
        return lemeCommand("io.leme.store.PromoteMain", javaOptions, "promote");
    }

    static List<String> releaseCommand(Path launcher, List<String> javaOptions, String... words) {
        String options = "LEME_JAVA_OPTS=" + String.join(" ", javaOptions);
        var command = new ArrayList<>(List.of("env", options, launcher.toString()));
        command.addAll(List.of(words));
        return command;
    }

    /// The command that starts a program of this project.
    ///
    /// @param words that select it in the launcher of a source tree or of a release
    static List<String> lemeCommand(String mainClass, List<String> javaOptions, String... words) {
        String home = System.getenv("LEME_HOME");
        if (home != null) {
            Path released = Path.of(home, "bin", "leme");
            return releaseCommand(
                    Files.exists(released) ? released : Path.of(home, "leme"), javaOptions, words);
        }
        return javaCommand(mainClass, javaOptions);
    }

    static List<String> javaCommand(String mainClass, List<String> javaOptions) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("--enable-native-access=ALL-UNNAMED");
        command.add("--sun-misc-unsafe-memory-access=allow");
        command.add("-XX:+UseCompactObjectHeaders");
        command.add("-XX:+UseSerialGC");
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.addAll(javaOptions);
        command.add(mainClass);
        return command;
    }
}
