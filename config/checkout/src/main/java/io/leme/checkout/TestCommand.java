package io.leme.checkout;

import io.leme.common.cli.CommandLine;
import io.leme.common.cli.UsageException;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// `leme test`: builds the selected modules, and starts the runner in `config/fixtures`.
record TestCommand(Checkout checkout, CommandLine line) {
    /// Fuzzing needs Maven, because Jazzer is only on its class path.
    private static final String FOR_RUNNER =
            "(-Dleme\\.(?!fuzz\\.seconds=)|-Dtranscript\\.|[^-]).*";

    /// @return the exit code
    int run() throws IOException, InterruptedException {
        boolean all = "true".equals(System.getenv("LEME_LONG_TESTS"));
        String tier =
                line.given().stream()
                        .filter(flag -> flag.matches("--(all|rest|quick)") && line.isOn(flag))
                        .reduce(all ? "--all" : "", (_, later) -> later);
        var words = new ArrayList<>(line.operands());
        // The runner does both anyway.
        words.removeAll(List.of("-B", "--batch-mode", "-fae", "--fail-at-end"));
        if (!words.stream().allMatch(word -> word.matches(FOR_RUNNER))) {
            return runWithMaven(tier, words);
        }
        new IncrementalBuild(checkout).tests(modules(words));
        if (!tier.isEmpty()) {
            words.add(tier);
        }
        line.all("--without").forEach(tag -> words.add("--without=" + tag));
        if (line.isOn("--coverage")) {
            var arguments = List.of("--non-recursive", "dependency:copy@jacoco");
            new MavenRun(checkout, "fetching JaCoCo", "jacoco", arguments).await();
            words.add("--coverage=" + checkout.path("target/jacoco"));
        }
        var jvm =
                List.of(
                        "@config/launcher/terminal.options",
                        "-cp",
                        "config/fixtures/target/classes");
        String main = "io.leme.fixtures.runner.TestRun";
        return checkout.process(Checkout.jdkTool("java"), jvm, main, checkout.root, words)
                .start()
                .waitFor();
    }

    private int runWithMaven(String tier, List<String> words)
            throws IOException, InterruptedException {
        if (tier.equals("--rest") || line.isOn("--coverage") || line.isGiven("--without")) {
            throw new UsageException(
                    "--rest, --without and --coverage can't be combined with options of Maven");
        }
        if (tier.equals("--quick")) {
            words.add("-DexcludedGroups=process|server|cluster|story|slow|interleavings");
        }
        return checkout.process("./mvnw", "-Pquick", words, "package").start().waitFor();
    }

    /// The modules in the named folders that have one of the named classes. The runner reports
    /// names that match nothing.
    private List<String> modules(List<String> words) throws IOException {
        List<String> folders = words.stream().filter(word -> word.matches("[a-z./].*")).toList();
        List<String> classes = words.stream().filter(word -> word.matches("[^-a-z./].*")).toList();
        var modules = new ArrayList<String>();
        for (String folder : folders.isEmpty() ? List.of(".") : folders) {
            for (String module : checkout.modulesIn(folder)) {
                if (classes.isEmpty() || hasClass(module, classes)) {
                    modules.add(module);
                }
            }
        }
        return modules;
    }

    private boolean hasClass(String module, List<String> patterns) throws IOException {
        List<Path> files = Checkout.walk(checkout.path(module + "/src/test/java"));
        return patterns.stream()
                .map(pattern -> "glob:**/" + pattern.replaceFirst("#.*", "") + ".java")
                .map(FileSystems.getDefault()::getPathMatcher)
                .anyMatch(glob -> files.stream().anyMatch(glob::matches));
    }
}
