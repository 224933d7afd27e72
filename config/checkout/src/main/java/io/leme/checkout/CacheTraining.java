package io.leme.checkout;

import static io.leme.checkout.Checkout.say;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/// Runs a server under load to create its AOT cache, which holds loaded and linked classes and the
/// profiles of hot methods. The JVM ignores a cache that does not match its jars.
///
/// All processes are started by the script, so that they have the options of a real start. They run
/// in a temporary directory and use relative paths, because `LEME_JAVA_OPTS` is split at spaces.
final class CacheTraining implements AutoCloseable {
    static final List<String> CACHES = List.of("raft-store", "api-gateway", "api-gateway-nodes");

    private static final String RECORD = " -XX:AOTCacheOutput=server.aot";
    private static final String QUICK = "-XX:TieredStopAtLevel=1";

    /// Each method waits for its compilation, so a busy machine records as much as an idle one.
    private static final String BLOCKING = " -XX:-BackgroundCompilation";

    private final Checkout checkout;
    private final Path script;
    private final String name;
    private final Path directory;
    private final List<Integer> ports = freePorts(7);

    /// The first records the cache.
    private final List<Process> servers = new ArrayList<>();

    /// @param name one of [#CACHES]
    /// @param parent of the temporary directory, on the file system of the cache
    CacheTraining(Checkout checkout, Path script, String name, Path parent) throws IOException {
        this.checkout = checkout;
        this.script = script;
        this.name = name;
        this.directory = Files.createTempDirectory(parent, "leme-train.");
    }

    /// Also keeps the native libraries, which every start would otherwise unpack.
    static void inCheckout(Checkout checkout, String name)
            throws IOException, InterruptedException {
        String program = name.replace("-nodes", "");
        Path cache = checkout.output(program, name.replace(program, "leme") + ".aot");
        long stale = cache.toFile().lastModified();
        try (var _ = checkout.lock("leme-train.lock");
                var training =
                        new CacheTraining(
                                checkout, checkout.path("leme"), name, checkout.path("target"))) {
            // Another process may have trained it while this one waited.
            if (cache.toFile().lastModified() != stale) {
                return;
            }
            if (training.run()) {
                training.saveLibraries(program);
                training.saveCaches(cache);
            } else {
                say("the training failed; " + program + " starts without a cache");
            }
        }
    }

    /// @return whether a cache was recorded
    boolean run() throws IOException, InterruptedException {
        say("training the AOT cache of " + name + ", which takes about a minute");
        if (!(name.equals("raft-store") ? trainMembers() : trainGateway())) {
            say("the training of " + name + " ended early, so its first requests will be slower");
        }
        // RocksDB deletes its library when the server exits.
        checkout.run("cp", "-R", directory.resolve("server0"), directory.resolve("native"));
        servers.forEach(Process::destroy);
        for (Process server : servers) {
            server.waitFor();
        }
        return directory.resolve("server.aot").toFile().length() > 0;
    }

    /// Three members with TLS. The first also accepts clients without TLS.
    private boolean trainMembers() throws IOException, InterruptedException {
        runClient(QUICK, "bench certificates keys");
        Files.copy(
                checkout.path("config/launcher/member-training.options"),
                directory.resolve("options"));
        List<String> urls = ports.stream().map(port -> "https://127.0.0.1:" + port).toList();
        String plain = ",http://127.0.0.1:" + ports.get(6);
        String cluster = "m0=%s,m1=%s,m2=%s".formatted(urls.get(3), urls.get(4), urls.get(5));
        for (int i = 0; i < 3; i++) {
            String listen = urls.get(i) + (i == 0 ? plain : "");
            startServer(
                    "@options" + (i == 0 ? BLOCKING + RECORD : ""),
                    // The election timeout is long because the first waits for its compiler.
                    // The state is flushed often, so that the profile includes flushes. Otherwise
                    // a member's first flush would deoptimize its write path.
                    """
                    store --name m%1$d --data-dir data%1$d --election-timeout 5000
                    --snapshot-count 1000 --snapshot-catchup-entries 500
                    --listen-client-urls %2$s --advertise-client-urls %3$s
                    --listen-peer-urls %4$s --initial-advertise-peer-urls %4$s
                    --initial-cluster %5$s
                    --cert-file keys/member.crt --key-file keys/member.key
                    --peer-cert-file keys/member.crt --peer-key-file keys/member.key
                    --peer-trusted-ca-file keys/ca.crt --peer-client-cert-auth
                    """
                            .formatted(i, listen, urls.get(i), urls.get(i + 3), cluster));
        }
        String endpoints = String.join(",", urls.subList(0, 3)) + plain;
        return awaitLine("ready to serve client requests")
                && runClient(QUICK, "bench train --cacert keys/ca.crt --endpoints " + endpoints);
    }

    private boolean trainGateway() throws IOException, InterruptedException {
        String up =
                "up --data-dir data --client-port %d --peer-port %d --secure-port %d"
                        .formatted(ports.get(0), ports.get(1), ports.get(2));
        if (name.endsWith("-nodes")) {
            startServer("-XX:TieredStopAtLevel=4" + RECORD, up + " --nodes 3");
            return awaitLine("Leme is ready")
                    && runClient("", "bench workloads --kubeconfig data/kubeconfig");
        }
        // It profiles and never optimizes, as trained.options expects.
        startServer("-XX:TieredStopAtLevel=3" + BLOCKING + RECORD, up);
        if (!awaitLine("Leme is ready")) {
            return false;
        }
        // One command stands for all clients of a gateway, which share most of their classes.
        String log = "log namespaces --since 1h --kubeconfig data/kubeconfig";
        if (!runClient("-XX:AOTCacheOutput=terminal.aot", log)) {
            say("the training of 'leme log' failed, so it will start more slowly");
        }
        return runClient(QUICK, "bench train-gateway --kubeconfig data/kubeconfig");
    }

    private void startServer(String javaOptions, String arguments) throws IOException {
        servers.add(start("server" + servers.size(), javaOptions, arguments));
    }

    private boolean runClient(String javaOptions, String arguments)
            throws IOException, InterruptedException {
        return start("client", javaOptions, arguments).waitFor() == 0;
    }

    private Process start(String role, String javaOptions, String arguments) throws IOException {
        ProcessBuilder process = checkout.process(script, List.of(arguments.split("\\s+")));
        Path libraries = Files.createDirectories(directory.resolve(role));
        process.environment().put("ROCKSDB_SHAREDLIB_DIR", libraries.toString());
        process.environment().putAll(Map.of("LEME_AOT", "off", "LEME_JAVA_OPTS", javaOptions));
        return process.directory(directory.toFile())
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(role + ".log").toFile())
                .start();
    }

    /// Waits at most two minutes, and no longer than the server runs.
    private boolean awaitLine(String text) throws IOException, InterruptedException {
        for (int i = 0; i < 600 && !servers.getFirst().waitFor(Duration.ofMillis(200)); i++) {
            if (Checkout.read(directory.resolve("server0.log")).contains(text)) {
                return true;
            }
        }
        return false;
    }

    /// The cache of the terminal commands, if one was recorded, goes beside that of the server.
    void saveCaches(Path cache) throws IOException {
        Files.move(directory.resolve("server.aot"), cache, StandardCopyOption.REPLACE_EXISTING);
        if (Files.exists(directory.resolve("terminal.aot"))) {
            Path terminal = Path.of(cache.toString().replaceFirst("\\.aot$", "-terminal.aot"));
            Files.move(
                    directory.resolve("terminal.aot"),
                    terminal,
                    StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /// The old files are deleted and not overwritten, because running servers have mapped them.
    private void saveLibraries(String program) throws IOException, InterruptedException {
        Path libraries = directory.resolve("native");
        // Only on Linux do Netty's libraries have names that the JVM looks for.
        String platform =
                ReleaseTree.localPlatform(checkout)
                        .replace("-musl", "")
                        .replace("aarch64", "aarch_64");
        for (Path jar : checkout.classPath(program)) {
            if (platform.startsWith("linux")
                    && jar.toString().matches(".*/netty-[^/]*-" + platform + "\\.jar")) {
                try (var zip = FileSystems.newFileSystem(jar)) {
                    for (Path file : Checkout.walk(zip.getPath("META-INF/native"))) {
                        if (file.toString().endsWith(".so")) {
                            Files.copy(file, libraries.resolve(file.getFileName().toString()));
                        }
                    }
                }
            }
        }
        Checkout.delete(checkout.output(program, "native"));
        Files.move(libraries, checkout.output(program, "native"));
    }

    /// Below the range from which Linux takes the ports of outgoing connections.
    private static List<Integer> freePorts(int count) {
        return ThreadLocalRandom.current()
                .ints(10_000, 20_000, 32_000)
                .distinct()
                .filter(CacheTraining::isFree)
                .limit(count)
                .boxed()
                .toList();
    }

    private static boolean isFree(int port) {
        try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        for (Process server : servers) {
            server.descendants().forEach(ProcessHandle::destroyForcibly);
            server.destroyForcibly().onExit().join();
        }
        Checkout.delete(directory);
    }
}
