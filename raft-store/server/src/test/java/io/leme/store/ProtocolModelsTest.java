package io.leme.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.Programs;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks the Promela models of the rules in which the store departs from Raft, with spin.
/// `models.txt` lists the searches, and docs/internals/correctness.md describes the models.
///
/// - `leme.models=large`: makes the searches of `models-large.txt` instead
@Tag("process")
class ProtocolModelsTest {
    private static final boolean LARGE = "large".equals(System.getProperty("leme.models"));
    private static final Map<String, Path> VERIFIERS = new HashMap<>();

    @TempDir static Path directory;

    @BeforeAll
    static void requirePrograms() {
        Programs.require("spin", "gcc");
    }

    static Stream<Arguments> searches() throws IOException, URISyntaxException {
        return Files.readAllLines(resource(LARGE ? "models-large.txt" : "models.txt")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> Arguments.of((Object[]) line.split(" *\\| *", -1)));
    }

    @ParameterizedTest(name = "{0} {1}")
    @MethodSource("searches")
    void theSearchEndsAsListed(String model, String parameters, String violated) throws Exception {
        String report = search(verifier(model), parameters);

        if (violated.isEmpty()) {
            assertThat(report)
                    .contains("Full statespace search", "errors: 0")
                    .doesNotContain("Search not completed", "max search depth too small");
        } else {
            assertThat(report).contains("assertion violated " + violated + " ");
        }
    }

    /// Compiles each model once. Optimizing takes longer than the small searches.
    private static Path verifier(String model) throws Exception {
        Path home = VERIFIERS.get(model);
        if (home == null) {
            home = Files.createTempDirectory(directory, "model");
            assertThat(run(home, Map.of(), "spin", "-a", resource(model).toString())).isEmpty();
            String options = "-w -DSAFETY -DNOREDUCE -DNOFAIR -DMEMLIM=4000 -o pan pan.c";
            run(home, Map.of(), ((LARGE ? "gcc -O2 " : "gcc -O0 ") + options).split(" ", -1));
            VERIFIERS.put(model, home);
        }
        return home;
    }

    private static String search(Path home, String parameters) throws Exception {
        String source = Files.readString(home.resolve("pan.c"));
        Map<String, String> environment = new HashMap<>();
        for (String parameter : parameters.split(" +", -1)) {
            List<String> parts = List.of(parameter.split("=", -1));
            assertThat(source.contains("(\"" + parts.getFirst() + "\")")).as(parameter).isTrue();
            environment.put(parts.getFirst(), parts.size() == 1 ? "1" : parts.getLast());
        }
        // -E: the processes of a model may wait for ever when its bounds are used up.
        String pan = home.resolve("pan").toString();
        return run(home, environment, pan, "-E", "-n", "-m100000", LARGE ? "-w25" : "-w20");
    }

    private static String run(Path home, Map<String, String> environment, String... command)
            throws IOException, InterruptedException {
        var builder =
                new ProcessBuilder(command).directory(home.toFile()).redirectErrorStream(true);
        builder.environment().putAll(environment);
        Process process = builder.start();
        try {
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            assertThat(process.waitFor()).as(output).isZero();
            return output;
        } finally {
            process.destroy();
        }
    }

    private static Path resource(String name) throws URISyntaxException {
        return Path.of(ProtocolModelsTest.class.getResource(name).toURI());
    }
}
