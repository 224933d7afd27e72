package io.leme.testbed.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A server program that accepts etcd's flags.
///
/// @param name shown in reports
/// @param command starts the program; etcd's flags are appended
/// @param gatewayOptions the JVM options of the gateway, if its kind has one
public record ServerProgram(
        String name, Kind kind, List<String> command, List<String> gatewayOptions) {
    /// Supported requests: a store supports all, the ceiling only unary KV calls, which it answers
    /// without storing anything.
    public enum Kind {
        STORE,
        /// A store whose clients use the keys of a namespace, through one `leme gateway`.
        GATEWAY,
        CEILING
    }

    public ServerProgram {
        command = List.copyOf(command);
        gatewayOptions = List.copyOf(gatewayOptions);
    }

    public ServerProgram(String name, Kind kind, List<String> command) {
        this(name, kind, command, List.of());
    }

    /// etcd, or a program that accepts its flags, by name on the PATH or by path.
    public static ServerProgram etcd(String name, String binary) {
        return new ServerProgram(name, Kind.STORE, List.of(binary));
    }

    /// Leme's store. It is started through the launcher `leme` if `LEME_HOME` is set, else from the
    /// class path of this process.
    ///
    /// @param javaOptions appended to the launcher's own
    public static ServerProgram leme(List<String> javaOptions) {
        List<String> launcherArguments = List.of("store");
        return new ServerProgram(
                "leme",
                Kind.STORE,
                lemeCommand(launcherArguments, "io.leme.store.StoreMain", javaOptions));
    }

    /// Leme's store behind its gateway.
    public static ServerProgram gateway(List<String> javaOptions) {
        return new ServerProgram("gateway", Kind.GATEWAY, leme(javaOptions).command, javaOptions);
    }

    /// A KV service that does nothing, with the JVM options of the store.
    public static ServerProgram ceiling(List<String> javaOptions) {
        List<String> launcherArguments = List.of("bench", "ceiling");
        String mainClass = "io.leme.bench.ceiling.CeilingMain";
        return new ServerProgram(
                "ceiling", Kind.CEILING, lemeCommand(launcherArguments, mainClass, javaOptions));
    }

    /// The store of another release.
    ///
    /// @param launcher its program `leme`
    public static ServerProgram lemeOf(Path launcher, List<String> javaOptions) {
        return new ServerProgram(
                "earlier leme", Kind.STORE, releaseCommand(launcher, javaOptions, "store"));
    }

    static List<String> releaseCommand(Path launcher, List<String> javaOptions, String command) {
        String options = "LEME_JAVA_OPTS=" + String.join(" ", javaOptions);
        return List.of("env", options, launcher.toString(), command);
    }

    /// The command `leme snapshot`.
    public static List<String> lemeSnapshotCommand(List<String> javaOptions) {
        return lemeCommand(List.of("snapshot"), "io.leme.store.SnapshotMain", javaOptions);
    }

    /// The command `leme up`, to which the caller may add.
    public static List<String> lemeUpCommand(List<String> javaOptions) {
        List<String> command = lemeCommand(List.of(), "io.leme.launcher.LemeMain", javaOptions);
        command.add("up");
        return command;
    }

    /// The program `leme`, to which the caller adds a client's command such as `member invite`.
    public static List<String> lemeTerminalCommand(List<String> javaOptions) {
        return lemeCommand(List.of(), "io.leme.launcher.TerminalMain", javaOptions);
    }

    /// The command `leme promote`.
    public static List<String> lemePromoteCommand(List<String> javaOptions) {
        return lemeCommand(List.of("promote"), "io.leme.store.PromoteMain", javaOptions);
    }

    /// The command, with a directory to which RocksDB for Java extracts its library, because a
    /// killed process does not delete that file.
    public List<String> commandWithLibrariesIn(Path directory) throws IOException {
        String variable = "ROCKSDB_SHAREDLIB_DIR=" + Files.createDirectories(directory);
        return Stream.concat(Stream.of("env", variable), command.stream()).toList();
    }

    /// The name, and the version if the program reports one.
    public String title() {
        return name + ProgramVersion.of(command);
    }

    /// The same program with one more flag.
    public ServerProgram with(String flag) {
        List<String> longer = new ArrayList<>(command);
        longer.add(flag);
        return new ServerProgram(name, kind, longer, gatewayOptions);
    }

    /// The launcher of a source tree, or of a release.
    private static Path launcher(Path home) {
        Path released = home.resolve("bin").resolve("leme");
        return Files.exists(released) ? released : home.resolve("leme");
    }

    /// The command that starts a server of this project.
    ///
    /// @param launcherArguments arguments of the launcher
    static List<String> lemeCommand(
            List<String> launcherArguments, String mainClass, List<String> javaOptions) {
        List<String> command = new ArrayList<>();
        String home = System.getenv("LEME_HOME");
        if (home != null) {
            command.add("env");
            command.add("LEME_JAVA_OPTS=" + String.join(" ", javaOptions));
            command.add(launcher(Path.of(home)).toString());
            command.addAll(launcherArguments);
            return command;
        }
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("--enable-native-access=ALL-UNNAMED");
        command.add("--sun-misc-unsafe-memory-access=allow");
        command.add("-XX:+UseCompactObjectHeaders");
        command.add("-XX:+UseSerialGC");
        command.add("-cp");
        command.add(System.getProperty("java.class.path"));
        command.addAll(javaOptions);
        command.add(mainClass);
        return command;
    }
}
