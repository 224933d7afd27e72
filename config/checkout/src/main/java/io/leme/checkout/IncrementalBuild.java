package io.leme.checkout;

import static io.leme.checkout.Checkout.say;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Builds what a command needs, unless no source has changed. A stamp file has the time at which
/// the last successful build began. A program's stamp holds its class path. The script checks it
/// too, to save a JVM.
record IncrementalBuild(Checkout checkout) {
    private static final String STAMP = "leme-built";
    private static final String SERVERS_ONLY = "-Dleme.servers-only";

    /// @param name one of [Checkout#PROGRAMS], or `all` to include the libraries
    void program(String name) throws IOException, InterruptedException {
        if (isBuilt(name)) {
            return;
        }
        var options = new ArrayList<>(List.of("-Dmaven.test.skip=true"));
        if (!name.equals("all")) {
            Collections.addAll(
                    options, SERVERS_ONLY, "--projects", Checkout.moduleOf(name), "--also-make");
        }
        String subject =
                switch (name) {
                    case "raft-store" -> "the store";
                    case "api-gateway" -> "the store and the gateway";
                    case "bench" -> "the servers and the benchmarks";
                    default -> checkout.forRelease ? "a release" : "the programs and the libraries";
                };
        try (var _ = checkout.lock("leme-build.lock")) {
            // Another process may have built it while this one waited.
            if (!isBuilt(name)) {
                build(subject, options, stamps(name));
            }
        }
    }

    /// Builds these modules with their tests. Of the modules below them, Maven compiles the stale
    /// ones.
    void tests(List<String> selected) throws IOException, InterruptedException {
        List<String> modules =
                Stream.concat(Stream.of("config/fixtures"), selected.stream()).distinct().toList();
        var stamps = new ArrayList<>(modules.stream().map(this::testStamp).toList());
        for (String program : Checkout.PROGRAMS) {
            if (modules.contains(Checkout.moduleOf(program))) {
                stamps.addAll(stamps(program));
            }
        }
        String subject = selected.size() == 1 ? selected.getFirst() : modules.size() + " modules";
        String projects = String.join(",", modules);
        try (var _ = checkout.lock("leme-build.lock")) {
            if (!areTestsBuilt(modules)) {
                var options =
                        List.of(SERVERS_ONLY, "-DskipTests", "--projects", projects, "--also-make");
                build(subject + " with tests", options, stamps);
            }
        }
    }

    /// The stamp of the last build of all programs and libraries.
    Path fullBuildStamp() {
        return checkout.target(".").resolve(STAMP);
    }

    private boolean isBuilt(String name) throws IOException {
        for (String program : programs(name)) {
            List<Path> jars = Checkout.entries(checkout.output(program, STAMP));
            // The class paths of a tree that was copied still name the original.
            if (jars.stream().noneMatch(jar -> jar.startsWith(checkout.path("client/wire")))
                    || jars.stream().anyMatch(jar -> jar.toFile().length() == 0)) {
                return false;
            }
        }
        return areCurrent(stamps(name), "/pom.xml", "/src/main", "/src/build");
    }

    private boolean areTestsBuilt(List<String> modules) throws IOException {
        List<Path> stamps = modules.stream().map(this::testStamp).toList();
        for (Path stamp : stamps) {
            List<Path> jars = Checkout.entries(stamp.resolveSibling("test-classpath"));
            if (!Checkout.read(stamp).equals(checkout.root.toString())
                    || !jars.stream().allMatch(Files::exists)) {
                return false;
            }
        }
        return areCurrent(stamps, "/pom.xml", "/src/main", "/src/build", "/src/test");
    }

    private boolean areCurrent(List<Path> stamps, String... parts) throws IOException {
        var sources = new ArrayList<>(List.of("pom.xml", ".mvn"));
        for (String part : parts) {
            checkout.modules.forEach(module -> sources.add(module + part));
        }
        Path oldest =
                Collections.min(
                        stamps, Comparator.comparingLong(file -> file.toFile().lastModified()));
        return checkout.isNewer(oldest, sources);
    }

    private static List<String> programs(String name) {
        List<String> all = Checkout.PROGRAMS;
        return name.equals("all") ? all : all.subList(0, all.indexOf(name) + 1);
    }

    private List<Path> stamps(String name) {
        var stamps = new ArrayList<Path>();
        programs(name).forEach(program -> stamps.add(checkout.output(program, STAMP)));
        if (name.equals("all")) {
            stamps.add(fullBuildStamp());
        }
        return stamps;
    }

    private String textOf(Path stamp) throws IOException {
        for (String program : Checkout.PROGRAMS) {
            if (stamp.equals(checkout.output(program, STAMP))) {
                return checkout.classPath(program).stream()
                        .map(Path::toString)
                        .collect(joining(":"));
            }
        }
        return checkout.root.toString();
    }

    private Path testStamp(String module) {
        return checkout.path(module + "/target/" + STAMP + "-tests");
    }

    private void build(String subject, List<String> options, List<Path> stamps)
            throws IOException, InterruptedException {
        say("building " + subject + "; Maven downloads missing libraries");
        Path begun = Files.writeString(checkout.path("target/leme-build.begun"), subject);
        if (checkout.forRelease) {
            // Maven keeps its copy of a deleted resource, which would then ship.
            for (String module : checkout.modules) {
                Checkout.delete(checkout.target(module));
            }
        }
        var arguments = new ArrayList<>(options);
        Collections.addAll(arguments, checkout.profiles(), "--threads", "3", "package");
        // A module waits for the downloads of the others, by default for only 30 seconds.
        arguments.add("-Daether.syncContext.named.time=1800");
        var maven = new MavenRun(checkout, "building", "build", arguments);
        maven.await();
        for (Path stamp : stamps) {
            Files.createDirectories(stamp.getParent());
            // Other processes read a stamp without the lock.
            Path next = Files.writeString(Path.of(stamp + ".next"), textOf(stamp));
            Files.setLastModifiedTime(next, Files.getLastModifiedTime(begun));
            Files.move(next, stamp, StandardCopyOption.ATOMIC_MOVE);
        }
        say("built in " + maven.seconds() + " s");
    }
}
