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
    private static final String CLASS = "[^-a-z./].*";

    /// The tags of the tests that `--all` adds, unless they are stories. The property `groups` of
    /// the root POM has the same list.
    private static final String LONG_TESTS = "cluster|interleavings|process|server|slow";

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
            return runWithMaven(tier.isEmpty() ? "--all" : tier, words);
        }
        if (line.isOn("--coverage")) {
            return runWithMaven(tier, asMavenOptions(words));
        }
        new IncrementalBuild(checkout).tests(modules(words));
        if (!tier.isEmpty()) {
            words.add(tier);
        }
        line.all("--without").forEach(tag -> words.add("--without=" + tag));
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
        List<String> tags = tagOptions(tier, line.all("--without"));
        List<String> goals =
                line.isOn("--coverage")
                        ? List.of("jacoco:prepare-agent", "package", "jacoco:report")
                        : List.of("package");
        // Maven takes the last value of a property, so the user's options follow ours.
        return checkout.process("./mvnw", "-Pquick", tags, words, goals).start().waitFor();
    }

    /// Surefire's options for a tier. Without a tier, the POM selects the tests.
    static List<String> tagOptions(String tier, List<String> without) {
        var options = new ArrayList<String>();
        var excluded = new ArrayList<>(without);
        switch (tier) {
            case "--all" -> options.add("-Dgroups=any()|none()");
            case "--rest" -> options.add("-Dgroups=!story&(" + LONG_TESTS + ")");
            case "--quick" -> excluded.add("story|" + LONG_TESTS);
            default -> {}
        }
        if (!excluded.isEmpty()) {
            options.add("-DexcludedGroups=" + String.join(",", excluded));
        }
        return options;
    }

    /// Unless classes are named, Maven also tests the modules below the selected ones.
    private List<String> asMavenOptions(List<String> words) throws IOException {
        List<String> modules = modules(words);
        if (modules.isEmpty()) {
            throw new UsageException("no module or test class matches " + String.join(", ", words));
        }
        var options = new ArrayList<>(matching(words, "-.*"));
        options.addAll(List.of("--projects", String.join(",", modules), "--also-make"));
        if (!matching(words, CLASS).isEmpty()) {
            options.add("-Dtest=" + String.join(",", matching(words, CLASS)));
        }
        return options;
    }

    private static List<String> matching(List<String> words, String pattern) {
        return words.stream().filter(word -> word.matches(pattern)).toList();
    }

    /// The modules in the named folders that have one of the named classes. The runner reports
    /// names that match nothing.
    private List<String> modules(List<String> words) throws IOException {
        List<String> folders = matching(words, "[a-z./].*");
        List<String> classes = matching(words, CLASS);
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
