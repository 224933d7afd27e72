package io.leme.test;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The launcher `leme`.
record LemeCommand(Path launcher) {
    private static final String HOME_PROPERTY = "leme.home";
    private static final String HOME_VARIABLE = "LEME_HOME";
    private static final String JAVA_OPTIONS = "LEME_JAVA_OPTS";

    /// A server for tests ends before the optimizing compiler would have paid off, and starts
    /// sooner if methods that run seldom are not compiled at all.
    private static final String SHORT_LIVED =
            "-XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=2.5";

    /// Finds the launcher in `home`, or where the system property or the variable says, in the
    /// artifact on the class path, or on the PATH.
    ///
    /// @throws IllegalStateException if it is not there; the message says what to do
    static LemeCommand find(@Nullable Path home) {
        if (home != null) {
            return in(home, "the folder of the builder");
        }
        String property = System.getProperty(HOME_PROPERTY, "");
        if (!property.isEmpty()) {
            return in(Path.of(property), "the system property " + HOME_PROPERTY);
        }
        String variable = System.getenv().getOrDefault(HOME_VARIABLE, "");
        if (!variable.isEmpty()) {
            return in(Path.of(variable), "the variable " + HOME_VARIABLE);
        }
        Optional<ServerArtifact> artifact = ServerArtifact.find(LemeCommand.class.getClassLoader());
        if (artifact.isPresent()) {
            return new LemeCommand(
                    UnpackedServers.ofUser().get(artifact.get()).resolve("bin/leme"));
        }
        return onPath(System.getenv().getOrDefault("PATH", ""))
                .orElseThrow(() ->
                        new IllegalStateException(
                                """
                                Leme is not installed: add the artifact io.leme:leme-server \
                                with the classifier %s to the tests, set the variable %s or the \
                                system property %s to the folder of an unpacked release or a \
                                checkout of Leme, or put its launcher leme on the PATH\
                                """
                                        .formatted(
                                                ServerArtifact.classifier(),
                                                HOME_VARIABLE,
                                                HOME_PROPERTY)));
    }

    private static LemeCommand in(Path home, String source) {
        return Stream.of(home.resolve("bin/leme"), home.resolve("leme"))
                .filter(LemeCommand::isProgram)
                .findFirst()
                .map(launcher -> new LemeCommand(launcher.toAbsolutePath()))
                .orElseThrow(() ->
                        new IllegalStateException(
                                home.toAbsolutePath()
                                        + " contains neither bin/leme nor leme: set "
                                        + source
                                        + " to an unpacked release or a checkout of Leme"));
    }

    static Optional<LemeCommand> onPath(String path) {
        return Arrays.stream(path.split(File.pathSeparator, -1))
                .filter(folder -> !folder.isEmpty())
                .map(folder -> Path.of(folder, "leme"))
                .filter(LemeCommand::isProgram)
                .findFirst()
                .map(LemeCommand::new);
    }

    private static boolean isProgram(Path file) {
        return Files.isRegularFile(file) && Files.isExecutable(file);
    }

    /// A process of the launcher that writes its log and its output into one stream.
    ProcessBuilder process(List<String> arguments) {
        ProcessBuilder process = new ProcessBuilder(launcher.toString()).redirectErrorStream(true);
        process.command().addAll(arguments);
        Map<String, String> environment = process.environment();
        // The launcher finds a JDK 25 by itself; this JVM's may be an older one.
        if (!isJdk25(environment.getOrDefault("JAVA_HOME", ""))) {
            environment.remove("JAVA_HOME");
        }
        environment.merge(JAVA_OPTIONS, SHORT_LIVED, (given, ours) -> ours + " " + given);
        environment.putIfAbsent("LEME_AOT", "manual");
        return process;
    }

    static boolean isJdk25(String home) {
        try {
            return Files.readString(Path.of(home, "release")).contains("JAVA_VERSION=\"25");
        } catch (IOException e) {
            return false;
        }
    }
}
