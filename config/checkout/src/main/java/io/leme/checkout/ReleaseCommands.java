package io.leme.checkout;

import static io.leme.checkout.Checkout.say;

import io.leme.common.cli.CommandLine;
import io.leme.common.cli.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// `leme dist`, `leme install` and `leme image`.
record ReleaseCommands(Checkout checkout, CommandLine line) {
    void dist() throws IOException, InterruptedException {
        Path parent = line.path("--output-dir").orElse(checkout.path("target/dist"));
        String platform = line.optional("--platform").orElse(ReleaseTree.localPlatform(checkout));
        var release = new ReleaseTree(checkout, parent.toAbsolutePath(), platform);
        release.create(line.path("--runtime"));
        release.pack();
        if (line.isOn("--install")) {
            installServer(release, checkout.version, List.of());
        }
    }

    /// Installs the built files, because Maven's phase `install` would build again, and install the
    /// modules of the servers too.
    void install() throws IOException, InterruptedException {
        String version = line.optional("--as-version").orElse(checkout.version);
        if (!version.matches("\\w[\\w.+-]*")) {
            line.problem("--as-version", "is not a Maven version");
        }
        List<String> options = line.all("--define").stream().map("-D"::concat).toList();
        new IncrementalBuild(checkout).program("all");
        Path work = Files.createDirectories(checkout.path("target/install"));
        for (String module : List.of("wire", "java", "shaded", "test", "bom")) {
            String artifact =
                    switch (module) {
                        case "java" -> "leme-client-core";
                        case "shaded" -> "leme-client";
                        default -> "leme-" + module;
                    };
            Path target = checkout.target("client/" + module);
            String text = Files.readString(target.resolve(".flattened-pom.xml"));
            Path pom = work.resolve(artifact + ".pom");
            Files.writeString(pom, text.replace(">" + checkout.version + "<", ">" + version + "<"));
            Path jar = target.resolve(artifact + "-" + checkout.version + ".jar");
            installFile(module.equals("bom") ? pom : jar, options, "-DpomFile=" + pom);
            say("installed io.leme:" + artifact + ":" + version);
        }
        var release = new ReleaseTree(checkout, work, ReleaseTree.localPlatform(checkout));
        release.create(Optional.empty());
        installServer(release, version, options);
        Checkout.delete(work);
    }

    private void installServer(ReleaseTree release, String version, List<String> options)
            throws IOException, InterruptedException {
        // As the Maven extension os-maven-plugin names platforms.
        String classifier =
                release.platform().replace("macos", "osx").replace("aarch64", "aarch_64");
        Path jar = release.parent().resolve("leme-server-" + version + "-" + classifier + ".jar");
        release.writeJar(jar);
        installFile(
                jar,
                options,
                "-DgroupId=io.leme",
                "-DartifactId=leme-server",
                "-Dversion=" + version,
                "-Dpackaging=jar",
                "-Dclassifier=" + classifier);
        say("installed io.leme:leme-server:" + version + ":" + classifier + ReleaseTree.size(jar));
    }

    private void installFile(Path file, List<String> options, String... coordinates)
            throws IOException, InterruptedException {
        var goal = List.of("-q", "-N", "install:install-file", "-Dfile=" + file);
        checkout.run("./mvnw", goal, List.of(coordinates), options);
    }

    /// Uses jib, which needs no container engine.
    void image() throws IOException, InterruptedException {
        line.exclude("--output-file", "--push");
        String base =
                line.optional("--base")
                        .orElseThrow(() -> new UsageException("--base needs a value"));
        String platform = ReleaseTree.localPlatform(checkout);
        if (!platform.matches("linux-(x86_64|aarch64)")) {
            throw new IOException(
                    "images are made on Linux with glibc, on x86_64 or aarch64; this is "
                            + platform);
        }
        Path release = releaseForImage(platform).toAbsolutePath().normalize();
        String version = Checkout.read(release.resolve("lib/version")).strip();
        if (version.isEmpty()) {
            throw new IOException(release + " is not an unpacked release");
        }
        Path output = line.path("--output-file").orElse(Path.of(release + "-image.tar"));
        Optional<String> push = line.optional("--push");
        Files.createDirectories(checkout.path("target/image/volume/leme"));
        Files.createDirectories(checkout.path("target/image/classes"));
        say("making an image on " + base + " ...");
        runJib(
                push.isPresent() ? "jib:build" : "jib:buildTar",
                // Older versions of `docker load` read only Docker's format.
                "-Dimage.format=" + (push.isPresent() ? "OCI" : "Docker"),
                "-Dimage.name=" + push.orElse("leme:" + version),
                "-Dimage.base=" + base,
                "-Dimage.insecure=" + line.isOn("--insecure"),
                "-Dimage.output=" + output.toAbsolutePath(),
                "-Dimage.architecture=" + (platform.endsWith("x86_64") ? "amd64" : "arm64"),
                "-Dimage.release=" + release.toRealPath(),
                "-Dimage.version=" + version,
                "-Dimage.time=" + checkout.releaseTime,
                "-Dimage.work=" + checkout.path("target/image"));
        if (push.isEmpty()) {
            ReleaseTree.writeChecksum(output);
        }
        say(push.map("pushed "::concat).orElse("made " + output + ReleaseTree.size(output)));
    }

    private Path releaseForImage(String platform) throws IOException, InterruptedException {
        Optional<Path> given = line.path("--release");
        if (given.isPresent()) {
            return given.get();
        }
        var build = new IncrementalBuild(checkout);
        build.program("all");
        var release = new ReleaseTree(checkout, checkout.path("target/dist"), platform);
        var sources =
                List.of(
                        build.fullBuildStamp().toString(),
                        "leme",
                        "NOTICE",
                        "config/launcher",
                        "config/licences",
                        "config/release");
        if (!Files.exists(release.folder()) || !checkout.isNewer(release.archive(), sources)) {
            release.create(Optional.empty());
            release.pack();
        }
        return release.folder();
    }

    /// Omits Maven's general advice from errors, and names our flag in place of jib's parameter.
    private void runJib(String... arguments) throws IOException, InterruptedException {
        Path log = checkout.path("target/leme-image.log");
        ProcessBuilder maven =
                checkout.process("./mvnw", "-q", "-f", "config/image/pom.xml", List.of(arguments));
        int status = maven.redirectErrorStream(true).redirectOutput(log.toFile()).start().waitFor();
        String insecure = "set the configuration parameter 'allowInsecureRegistries'";
        System.err.print(
                Checkout.read(log)
                        .replaceFirst("(?ms)^\\[ERROR] *$.*", "")
                        .replaceFirst("\\[ERROR] Failed to execute goal .* leme-image: ", "")
                        .replace(" -> [Help 1]", "")
                        .replace(insecure, "use --insecure"));
        if (status != 0) {
            throw new IOException("the image could not be made; the lines above have the reason");
        }
    }
}
