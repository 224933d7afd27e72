package io.leme.checkout;

import static io.leme.checkout.Checkout.say;

import io.leme.common.cli.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// `leme check`. Once the tests are built it only reads the build, so it can run beside them.
record CheckCommand(Checkout checkout) {
    private static final String CONSOLE = "api-gateway/console";
    private static final String TABLES = "api-gateway/machinery/src/build/tables";
    private static final String SCRIPTS =
            "leme mvnw .ci config/release/kubebuilder config/image/bin client/check-api.sh"
                    + " client/shaded/src/it/check.sh api-gateway/launcher/src/test/sh"
                    + " bench/src/main/resources/io/leme/bench/rig/scripts";

    void run(List<String> folders) throws IOException, InterruptedException {
        var modules = new ArrayList<String>();
        for (String folder : folders.isEmpty() ? List.of(".") : folders) {
            if (!modules.addAll(checkout.modulesIn(folder))) {
                throw new UsageException(
                        "there is no module with Java sources in '" + folder + "'");
            }
        }
        new IncrementalBuild(checkout).tests(modules);
        say("checking the Java code");
        String projects = String.join(",", modules);
        var analyze =
                List.of(
                        "-pl",
                        "config/fixtures",
                        "exec:java@analysis",
                        "-Dleme.analyzed=" + projects);
        var validate = new ArrayList<>(List.of("--fail-at-end", "validate"));
        if (!folders.isEmpty()) {
            Collections.addAll(validate, "--projects", projects);
        }
        var analysis = new MavenRun(checkout, "running Error Prone", "analysis", analyze);
        try {
            new MavenRun(checkout, "checking format and style", "check", validate).await();
        } finally {
            analysis.await();
        }
        if (folders.isEmpty()) {
            checkOtherLanguages();
        }
        say("the checks passed");
    }

    private void checkOtherLanguages() throws IOException, InterruptedException {
        if (canCheck("the scripts", "shellcheck")) {
            var scripts = new ArrayList<Path>();
            for (String name : SCRIPTS.split(" ")) {
                scripts.addAll(Checkout.walk(checkout.path(name)));
            }
            scripts.removeIf(Files::isDirectory);
            checkout.run("shellcheck", "--external-sources", "--check-sourced", scripts);
        }
        if (canCheck("the console", "npm")) {
            if (!Files.exists(checkout.path(CONSOLE + "/node_modules"))) {
                var quiet = List.of("--no-audit", "--no-fund", "--loglevel=error");
                checkout.run("npm", "--prefix", CONSOLE, "ci", quiet);
            }
            checkout.run("npm", "--prefix", CONSOLE, "run", "--silent", "check");
        }
        if (canCheck(TABLES, "go")) {
            if (Checkout.isInstalled("gofmt")
                    && !checkout.outputOf("gofmt", "-l", TABLES).isEmpty()) {
                throw new IOException(TABLES + " is not formatted; run gofmt -w on it");
            }
            checkout.run("go", "vet", "-C", TABLES, ".");
        }
    }

    private static boolean canCheck(String subject, String program) {
        if (!Checkout.isInstalled(program)) {
            say(
                    "skipped: the checks of "
                            + subject
                            + ", because "
                            + program
                            + " is not on the path");
            return false;
        }
        say("checking " + subject);
        return true;
    }
}
