package io.leme.launcher.process;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.HotSpotDiagnosticMXBean.ThreadDumpFormat;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// The real `kubectl`, with a home and caches of its own.
public final class Kubectl {
    private static final long LONGEST_SECONDS = 240;

    private final String program;
    private final Path folder;
    private final Path kubeconfig;

    public Kubectl(Path folder, Path kubeconfig) {
        this("kubectl", folder, kubeconfig);
    }

    /// @param program a name on the path, or a file
    public Kubectl(String program, Path folder, Path kubeconfig) {
        this.program = program;
        this.folder = folder;
        this.kubeconfig = kubeconfig;
    }

    /// What a command printed.
    public record Result(int code, String output) {}

    /// Runs a command to its end; both of its output streams are one.
    ///
    /// @param line words separated by blanks, none of which are needed within one
    public Result run(String line) throws IOException, InterruptedException {
        return run(List.of(line.split(" ")), Map.of());
    }

    public Result run(List<String> words, Map<String, String> environment)
            throws IOException, InterruptedException {
        Path output = Files.createTempFile(folder, "kubectl", ".out");
        Process process = start(words, environment, output);
        if (!process.waitFor(LONGEST_SECONDS, TimeUnit.SECONDS)) {
            String threads = ownThreads();
            process.destroyForcibly();
            throw new AssertionError(
                    "kubectl %s did not end; it printed %s; the gateway's threads:%n%s"
                            .formatted(words, Files.readString(output), threads));
        }
        return new Result(process.exitValue(), Files.readString(output));
    }

    /// The stacks, of virtual threads too, in which this project's code is.
    private String ownThreads() throws IOException {
        Path dump = Files.createTempDirectory(folder, "threads").resolve("dump.txt");
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .dumpThreads(dump.toString(), ThreadDumpFormat.TEXT_PLAIN);
        return Arrays.stream(Files.readString(dump).split("\n\n"))
                .filter(stack -> stack.contains("io.leme."))
                .collect(Collectors.joining("\n\n"));
    }

    /// Starts a command that goes on.
    public Process start(String line, Path output) throws IOException {
        return start(List.of(line.split(" ")), Map.of(), output);
    }

    private Process start(List<String> words, Map<String, String> environment, Path output)
            throws IOException {
        List<String> command = new ArrayList<>(List.of(program));
        command.addAll(words);
        var builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment().put("HOME", folder.toString());
        builder.environment().put("KUBECONFIG", kubeconfig.toString());
        builder.environment().put("KUBECACHEDIR", folder.resolve("cache").toString());
        // A command ends before its garbage matters, and takes a quarter less of the processor so.
        builder.environment().put("GOGC", "off");
        builder.environment().put("GOMAXPROCS", "1");
        builder.environment().putAll(environment);
        return builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    }
}
