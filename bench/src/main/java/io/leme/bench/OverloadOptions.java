package io.leme.bench;

import io.leme.bench.cluster.ServerProgram;
import io.leme.bench.overload.RunReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Option;

/// The options that `leme bench overload` and `leme bench soak` share.
final class OverloadOptions {
    @Option(names = "--java-opts", description = "more JVM options for the server")
    private String javaOptions = "";

    @Option(
            names = "--directory",
            defaultValue = "${sys:java.io.tmpdir}",
            description = "parent directory for the server's data (${DEFAULT-VALUE})")
    private Path directory = Path.of(".");

    @Option(names = "--output", description = "directory of the results (${DEFAULT-VALUE})")
    private Path output = Path.of("leme-bench-overload");

    /// @param heap as in `-Xmx`, or `default` for that of the launcher
    List<String> javaOptions(String heap) {
        return ServerProgram.javaOptions(
                heap.equals("default") ? javaOptions : "-Xmx" + heap + " " + javaOptions);
    }

    Path directory() {
        return directory;
    }

    /// Prints a report and writes it to a file, and returns the exit status.
    int publish(String file, String conditions, RunReport report) throws IOException {
        String text =
                "%s; %s%n%s"
                        .formatted(
                                MachineDescription.describe(),
                                (conditions + " " + javaOptions).strip(),
                                report.text());
        System.out.print(text);
        write(file, text);
        return report.problems().isEmpty() ? 0 : 1;
    }

    void write(String file, String text) throws IOException {
        Files.createDirectories(output);
        Files.writeString(output.resolve(file), text);
    }
}
