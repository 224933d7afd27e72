package io.leme.checkout;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/// The source tree: its modules, its build output, and the processes that run in it.
final class Checkout {
    /// Each program includes those before it.
    static final List<String> PROGRAMS = List.of("raft-store", "api-gateway", "bench");

    final Path root;
    final String version;

    /// The modification time of all packaged files.
    final String releaseTime;

    final List<String> modules;

    /// Whether builds use Maven's profile `release`, which compiles with javac into its own folder.
    final boolean forRelease;

    Checkout(Path root) throws IOException {
        this(root, false);
    }

    private Checkout(Path root, boolean forRelease) throws IOException {
        Element pom = XmlFiles.root(root.resolve("pom.xml"));
        this.root = root;
        this.forRelease = forRelease;
        this.version = elements(pom, "revision").getFirst();
        this.releaseTime = elements(pom, "project.build.outputTimestamp").getFirst();
        this.modules = elements(pom, "module");
    }

    static Checkout forRelease(Path root) throws IOException {
        return new Checkout(root, true);
    }

    private static List<String> elements(Element pom, String name) {
        return XmlFiles.descendants(pom, name).stream()
                .map(element -> element.getTextContent().strip())
                .toList();
    }

    Path path(String name) {
        return root.resolve(name).normalize();
    }

    /// The modules with Java sources in a folder.
    List<String> modulesIn(String folder) {
        return modules.stream()
                .filter(module -> path(module).startsWith(path(folder)))
                .filter(module ->
                        Files.exists(path(module + "/src/main/java"))
                                || Files.exists(path(module + "/src/test/java")))
                .toList();
    }

    static String moduleOf(String program) {
        return switch (program) {
            case "raft-store" -> "raft-store/server";
            case "api-gateway" -> "api-gateway/launcher";
            default -> program;
        };
    }

    /// Maven's option for the profiles that build into [#target].
    String profiles() {
        return forRelease ? "-Pquick,release" : "-Pquick";
    }

    /// The build output of a module.
    Path target(String module) {
        return path(module + (forRelease ? "/target/javac" : "/target"));
    }

    /// A file in the build output of a program.
    Path output(String program, String name) {
        return target(moduleOf(program)).resolve(name);
    }

    /// The class path with which the script starts a program.
    List<Path> classPath(String program) throws IOException {
        String name = program.replace("api-gateway", "gateway-launcher");
        var jars = new ArrayList<Path>();
        jars.add(output(program, "leme-" + name + "-" + version + ".jar"));
        jars.add(output("raft-store", "bouncycastle.jar"));
        jars.addAll(entries(output(program, "classpath")));
        return jars;
    }

    static List<Path> entries(Path classPathFile) throws IOException {
        return Stream.of(read(classPathFile).strip().split(":")).map(Path::of).toList();
    }

    /// Whether a file exists, and none of the sources or their folders has changed since.
    boolean isNewer(Path file, List<String> sources) throws IOException {
        long time = file.toFile().lastModified();
        for (String source : sources) {
            if (time == 0
                    || walk(path(source)).stream()
                            .anyMatch(f -> f.toFile().lastModified() > time)) {
                return false;
            }
        }
        return true;
    }

    /// Waits for a lock, because several members may be started at once. Closing releases it.
    FileChannel lock(String name) throws IOException, InterruptedException {
        Path file = Files.createDirectories(path("target")).resolve(name);
        var channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        for (int tries = 0; channel.tryLock() == null; tries++) {
            if (tries % 14 == 0) {
                say("waiting for another leme, which holds " + file);
            }
            Thread.sleep(500);
        }
        return channel;
    }

    /// A process in the root folder.
    ///
    /// @param words strings, paths, or lists of them
    ProcessBuilder process(Object... words) {
        var process = new ProcessBuilder().directory(root.toFile()).inheritIO();
        for (Object word : words) {
            List<?> parts = word instanceof List<?> list ? list : List.of(word);
            parts.forEach(part -> process.command().add(part.toString()));
        }
        // Servers in a build, test or training must not take the settings of a real one, or notify
        // its service manager. Their clients must not take the settings of `leme env`.
        String hidden = "(ETCD_|ETCDCTL_|NOTIFY_SOCKET|WATCHDOG_).*|KUBECONFIG";
        process.environment().keySet().removeIf(name -> name.matches(hidden));
        process.environment().put("JAVA_HOME", System.getProperty("java.home"));
        process.environment().putIfAbsent("LEME_AOT", "manual");
        return process;
    }

    void run(Object... words) throws IOException, InterruptedException {
        int status = process(words).start().waitFor();
        if (status != 0) {
            throw new IOException(words[0] + " failed with exit code " + status);
        }
    }

    /// Both output streams of a program, whatever its exit code.
    String outputOf(Object... words) throws IOException {
        ProcessBuilder process = process(words).redirectOutput(ProcessBuilder.Redirect.PIPE);
        return process.redirectErrorStream(true).start().inputReader().readAllAsString();
    }

    static boolean isInstalled(String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
                .map(folder -> Path.of(folder, program))
                .anyMatch(file -> Files.isRegularFile(file) && Files.isExecutable(file));
    }

    static Path jdkTool(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name);
    }

    /// The text of a file, which may be missing or end within a character.
    static String read(Path file) throws IOException {
        return Files.exists(file) ? new String(Files.readAllBytes(file), UTF_8) : "";
    }

    /// A folder and all that it contains, sorted; empty if it is missing.
    static List<Path> walk(Path folder) throws IOException {
        try (Stream<Path> files = Files.exists(folder) ? Files.walk(folder) : Stream.empty()) {
            return files.sorted().toList();
        }
    }

    static void delete(Path folder) throws IOException {
        for (Path file : walk(folder).reversed()) {
            Files.deleteIfExists(file);
        }
    }

    static void say(String message) {
        System.err.println("leme: " + message);
    }
}
