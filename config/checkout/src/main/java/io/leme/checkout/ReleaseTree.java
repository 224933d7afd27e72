package io.leme.checkout;

import static io.leme.checkout.Checkout.say;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.bench.command.HelpMain;
import io.leme.common.cli.ShellCompletion;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.zip.CRC32;
import java.util.zip.CheckedOutputStream;

/// The files of a release, and their packaging as an archive or as a jar for `leme-test`.
///
/// @param parent the folder that contains the release and its packages
/// @param platform such as `linux-x86_64`
record ReleaseTree(Checkout checkout, Path parent, String platform) {
    /// The modules of the JDK that Leme uses, and those for jcmd and Flight Recorder.
    private static final String MODULES =
            "java.base,java.instrument,java.logging,java.management,java.naming,java.net.http,"
                    + "java.xml,jdk.jcmd,jdk.jfr,jdk.management,jdk.management.agent,"
                    + "jdk.naming.dns,jdk.net,jdk.unsupported,jdk.zipfs";

    static String localPlatform(Checkout checkout) throws IOException {
        String system = System.getProperty("os.name").toLowerCase(Locale.ROOT);
        boolean musl =
                Checkout.isInstalled("ldd")
                        && checkout.outputOf("ldd", "--version").contains("musl");
        return system.replaceFirst("^mac.*", "macos")
                + (musl ? "-musl-" : "-")
                + System.getProperty("os.arch").replace("amd64", "x86_64");
    }

    private String name() {
        return "leme-" + checkout.version + "-" + platform;
    }

    Path folder() {
        return parent.resolve(name());
    }

    Path archive() {
        return parent.resolve(name() + ".tar.xz");
    }

    /// @param runtime a Java runtime to copy; without it, one is linked from this JDK
    void create(Optional<Path> runtime) throws IOException, InterruptedException {
        boolean local = platform.equals(localPlatform(checkout));
        if (!platform.matches("(linux|linux-musl|macos)-(x86_64|aarch64)")) {
            throw new IOException(
                    "there is no release for the platform '"
                            + platform
                            + "'; 'leme dist --help' lists them");
        } else if (runtime.isPresent()) {
            checkRuntime(runtime.get());
        } else if (!local) {
            throw new IOException(
                    "a release for " + platform + " needs --runtime, a Java 25 runtime for it");
        }
        new IncrementalBuild(checkout).program("all");
        say("packing " + name() + " ...");
        // `leme image` takes the folder for complete if the archive is up to date.
        Files.deleteIfExists(archive());
        Checkout.delete(folder());
        copyPrograms(folder());
        Path java = folder().resolve("runtime");
        if (runtime.isPresent()) {
            checkout.run("cp", "-RL", runtime.get().toAbsolutePath(), java);
        } else {
            var small = List.of("--strip-debug", "--no-man-pages", "--no-header-files");
            checkout.run(
                    Checkout.jdkTool("jlink"), "--add-modules", MODULES, "--output", java, small);
        }
        writeLicences();
        // Before the training, because the JVM refuses a cache if the times of its jars change.
        resetTimes();
        if (local && !"off".equals(System.getenv("LEME_AOT"))) {
            train();
            resetTimes();
        }
        // Whatever the umask, every user can run the release, and only its owner can change it.
        checkout.run("chmod", "-R", "a+rX,go-w", folder());
    }

    /// A wrong runtime would otherwise be noticed only on the machine where it fails to start.
    private static void checkRuntime(Path runtime) throws IOException {
        String release = Checkout.read(runtime.resolve("release"));
        if (!Files.exists(runtime.resolve("bin/java")) || !release.contains("JAVA_VERSION=\"25")) {
            throw new IOException(
                    runtime
                            + " is not a Java 25 runtime: bin/java or release is missing, or of"
                            + " another version");
        }
        var missing = new ArrayList<>(List.of(MODULES.split(",")));
        missing.removeAll(List.of(release.split("[\" ]")));
        if (!missing.isEmpty()) {
            say("the runtime lacks modules that some functions need: " + String.join(" ", missing));
        }
    }

    private void copyPrograms(Path tree) throws IOException, InterruptedException {
        for (String name : List.of("bin", "lib/launcher", "lib/native", "share/completion")) {
            Files.createDirectories(tree.resolve(name));
        }
        checkout.run("cp", "-R", "config/release/.", "LICENSE", "NOTICE", tree);
        Files.copy(checkout.path("leme"), tree.resolve("bin/leme"));
        Files.createSymbolicLink(tree.resolve("bin/kubectl-leme"), Path.of("leme"));
        for (Path file : Checkout.walk(checkout.path("config/launcher"))) {
            if (file.toString().matches(".*(/(environment|jvm|memory)\\.sh|\\.options)")) {
                Files.copy(file, tree.resolve("lib/launcher/" + file.getFileName()));
            }
        }
        Files.writeString(tree.resolve("lib/version"), checkout.version);
        for (String shell : List.of("bash", "zsh", "fish")) {
            Path file =
                    tree.resolve(
                            "share/completion", shell.equals("zsh") ? "_leme" : "leme." + shell);
            Files.writeString(file, ShellCompletion.script(shell, HelpMain.RELEASE.root()));
        }
        // The class path already has BouncyCastle as one jar without signatures.
        var jars = new ArrayList<>(checkout.classPath("bench"));
        jars.removeIf(jar -> jar.toString().matches(".*/bc[a-z]+-jdk18on-[^/]*"));
        ReleaseLibraries.copyAll(jars, tree, platform);
    }

    private void writeLicences() throws IOException, InterruptedException {
        var servers =
                List.of("-Dmaven.test.skip=true", "-Dleme.servers-only", "-pl", "bench", "-am");
        Path document = checkout.output("bench", "bom.xml");
        Files.deleteIfExists(document);
        checkout.run(
                "./mvnw", "-q", checkout.profiles() + ",bill-of-materials", servers, "validate");
        var bill = new BillOfMaterials(document, checkout.version);
        var runtime = new Properties();
        runtime.load(Reader.of(Checkout.read(folder().resolve("runtime/release"))));
        bill.addRuntime(runtime.getProperty("JAVA_VERSION", "").replace("\"", ""));
        bill.addWebJars(checkout.path("api-gateway/console/pom.xml"));
        new ReleaseLicences(folder(), checkout.path("config/licences"), bill).write();
    }

    /// Gives all files the same time, so that the same sources make the same archive.
    private void resetTimes() throws IOException, InterruptedException {
        checkout.run(
                "find", folder(), "-exec", "touch", "-h", "-d", checkout.releaseTime, "{}", "+");
    }

    /// Runs the release itself, because a cache matches only the files that it was made with.
    private void train() throws IOException, InterruptedException {
        Path script = folder().resolve("bin/leme");
        for (String cache : CacheTraining.CACHES) {
            Path directory = Files.createTempDirectory(parent, "leme-train.");
            try (var training = new CacheTraining(checkout, script, cache, directory)) {
                if (!training.run()) {
                    throw new IOException("the training failed; LEME_AOT=off packs without caches");
                }
                training.saveCache(folder().resolve("lib/" + cache + ".aot"));
            }
        }
    }

    void pack() throws IOException, InterruptedException {
        // macOS has no program xz, but its tar compresses by itself.
        var tar = new ArrayList<>(List.of("XZ_OPT=-2 -T0", "tar", "--create", "--xz"));
        if (checkout.outputOf("tar", "--version").contains("GNU")) {
            Collections.addAll(tar, "--sort=name", "--owner=0", "--group=0", "--numeric-owner");
        }
        checkout.run("env", tar, "--file", archive(), "--directory", parent, name());
        Path bill = parent.resolve(name() + ".cdx.xml");
        Files.write(bill, Files.readAllBytes(folder().resolve(BillOfMaterials.FILE_NAME)));
        writeChecksum(bill);
        writeChecksum(archive());
        say("made " + archive() + size(archive()));
    }

    /// Writes `FILE.sha256` for `sha256sum --check`.
    static void writeChecksum(Path file) throws IOException {
        try (var sink =
                new DigestOutputStream(
                        OutputStream.nullOutputStream(), MessageDigest.getInstance("SHA-256"))) {
            Files.copy(file, sink);
            String sum = HexFormat.of().formatHex(sink.getMessageDigest().digest());
            Files.writeString(Path.of(file + ".sha256"), sum + "  " + file.getFileName() + "\n");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /// Writes the files into a jar, with an index of what a jar can't store. A link becomes a copy.
    void writeJar(Path jar) throws IOException, InterruptedException {
        var digest = new CheckedOutputStream(OutputStream.nullOutputStream(), new CRC32());
        var executables = new ArrayList<String>();
        for (Path file : Checkout.walk(folder()).stream().filter(Files::isRegularFile).toList()) {
            String name = folder().relativize(file).toString();
            digest.write(name.getBytes(UTF_8));
            Files.copy(file, digest);
            if (Files.isExecutable(file)) {
                executables.add(name);
            }
        }
        Path index = Files.createTempDirectory(parent, "leme-index.");
        Path properties = Files.createDirectories(index.resolve("META-INF/leme-server"));
        Files.write(
                properties.resolve(platform + ".properties"),
                List.of(
                        "folder=" + name(), "digest=" + digest.getChecksum().getValue(),
                        "time=" + checkout.releaseTime,
                                "executables=" + String.join(" ", executables)));
        var options = List.of("--create", "--no-manifest", "--date", checkout.releaseTime);
        List<Object> content = List.of("-C", index, "META-INF", "-C", parent, name());
        checkout.run(Checkout.jdkTool("jar"), options, "--file", jar, content);
        Checkout.delete(index);
    }

    static String size(Path file) {
        return " (" + Math.ceilDiv(file.toFile().length(), 1 << 20) + " MB)";
    }
}
