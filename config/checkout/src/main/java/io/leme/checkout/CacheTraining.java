package io.leme.checkout;

import static io.leme.checkout.Checkout.say;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/// Runs a server under load, or the commands of a client, to create an AOT cache: loaded and linked
/// classes, and the profiles of hot methods. The JVM ignores a cache that does not match its jars.
///
/// All processes are started by the script, so that they have the options of a real start. They run
/// in a temporary directory and use relative paths, because `LEME_JAVA_OPTS` is split at spaces.
final class CacheTraining implements AutoCloseable {
    static final List<String> CACHES =
            List.of("raft-store", "api-gateway-terminal", "api-gateway", "api-gateway-nodes");

    /// A training in the background ends after this time, and the script allows the next one.
    private static final int BACKGROUND_MINUTES = 10;

    /// A server starts undisturbed, and one that is short-lived causes no work.
    private static final Duration BACKGROUND_DELAY = Duration.ofSeconds(10);

    private static final String RECORD = " -XX:AOTCacheOutput=recorded.aot";
    private static final String QUICK = "-XX:TieredStopAtLevel=1";

    /// Also for the servers that don't record, because TLS is slow with the quick compiler alone.
    private static final String PROFILE = "@options";

    /// Each method waits for its compilation, so a busy machine records as much as an idle one.
    private static final String BLOCKING = " -XX:-BackgroundCompilation";

    /// The election timeout is long because the member that records waits for its compiler. The
    /// state is flushed often, so that the profile includes flushes. Otherwise a member's first
    /// flush would deoptimize its write path.
    private static final String MEMBER =
            "--election-timeout 5000 --snapshot-count 1000 --snapshot-catchup-entries 500";

    /// With an address, a machine takes others into its cluster. Its number follows.
    private static final String OWN_ADDRESS = " --bind-address 127.0.0.1 --name m";

    private final Checkout checkout;
    private final Path script;
    private final String name;
    private final Path directory;
    private final List<Integer> ports = freePorts(9);

    private final List<Process> servers = new ArrayList<>();
    private final List<Process> clients = new ArrayList<>();
    private boolean inBackground;

    /// @param name one of [#CACHES]
    /// @param directory on the file system of the cache; it is emptied now, and deleted at the end
    CacheTraining(Checkout checkout, Path script, String name, Path directory) throws IOException {
        this.checkout = checkout;
        this.script = script;
        this.name = name;
        Checkout.delete(directory);
        this.directory = Files.createDirectory(directory);
    }

    /// Trains with the processor time that nothing else wants.
    ///
    /// @param server the id of the process with which the training ends; empty for none
    static void inBackground(Checkout checkout, List<String> names, String server)
            throws IOException, InterruptedException {
        Thread main = Thread.currentThread();
        CompletableFuture<?> end = server.isEmpty() ? new CompletableFuture<>() : endOf(server);
        var _ = end.orTimeout(BACKGROUND_MINUTES, MINUTES).whenComplete((_, _) -> main.interrupt());
        try {
            Thread.sleep(server.isEmpty() ? Duration.ZERO : BACKGROUND_DELAY);
            for (String name : names) {
                inCheckout(checkout, name, true);
            }
        } catch (InterruptedException stopped) {
            for (String name : names) {
                Files.deleteIfExists(Path.of(cacheOf(checkout, name) + ".attempt"));
            }
            throw stopped;
        }
    }

    private static CompletableFuture<?> endOf(String id) {
        var process = ProcessHandle.of(Long.parseLong(id));
        return process.isPresent() ? process.get().onExit() : CompletableFuture.allOf();
    }

    /// Also keeps the native libraries, which every start would otherwise unpack.
    static void inCheckout(Checkout checkout, String name, boolean inBackground)
            throws IOException, InterruptedException {
        Path cache = cacheOf(checkout, name);
        long stale = cache.toFile().lastModified();
        // The name is fixed, so that the next training deletes what a killed one has left.
        Path directory = checkout.path("target/leme-train");
        try (var _ = checkout.lock("leme-train.lock");
                var training =
                        new CacheTraining(checkout, checkout.path("leme"), name, directory)) {
            // Another process may have trained it while this one waited.
            if (cache.toFile().lastModified() != stale) {
                return;
            }
            training.inBackground = inBackground;
            if (training.run()) {
                training.saveLibraries(programOf(name));
                training.saveCache(cache);
            } else {
                say("the training of " + name + " failed, so it has no cache");
            }
        }
    }

    private static String programOf(String name) {
        return name.replaceFirst("-(nodes|terminal)$", "");
    }

    private static Path cacheOf(Checkout checkout, String name) {
        return checkout.output(programOf(name), name.replace(programOf(name), "leme") + ".aot");
    }

    /// @return whether a cache was recorded
    boolean run() throws IOException, InterruptedException {
        say("training the AOT cache of " + name + ", which takes a minute or two");
        long begun = directory.toFile().lastModified();
        if (!(name.equals("raft-store") ? trainMembers() : trainGateway())) {
            // Nobody would see the warning, and the next attempt may find the machine less busy.
            if (inBackground) {
                return false;
            }
            say("the training of " + name + " ended early, so its first requests will be slower");
        }
        // Only the first records. The others stay, so that it can hand its leadership over at once.
        servers.getFirst().toHandle().destroy();
        servers.getFirst().waitFor();
        // The script then sees that the cache is stale if a jar has changed during the training.
        var recorded = directory.resolve("recorded.aot").toFile();
        return recorded.length() > 0 && recorded.setLastModified(begun);
    }

    /// Three members with TLS. The first records the cache, and also accepts clients without TLS.
    private boolean trainMembers() throws IOException, InterruptedException {
        runClient(QUICK, "bench certificates keys");
        copyProfileOptions();
        List<String> urls = ports.stream().map(CacheTraining::url).toList();
        String plain = ",http://127.0.0.1:" + ports.get(6);
        String cluster = "m0=%s,m1=%s,m2=%s".formatted(urls.get(3), urls.get(4), urls.get(5));
        for (int i = 0; i < 3; i++) {
            String listen = urls.get(i) + (i == 0 ? plain : "");
            startServer(
                    PROFILE + (i == 0 ? BLOCKING + RECORD : ""),
                    """
                    store --name m%1$d --data-dir data%1$d %6$s
                    --listen-client-urls %2$s --advertise-client-urls %3$s
                    --listen-peer-urls %4$s --initial-advertise-peer-urls %4$s
                    --initial-cluster %5$s
                    --cert-file keys/member.crt --key-file keys/member.key
                    --peer-cert-file keys/member.crt --peer-key-file keys/member.key
                    --peer-trusted-ca-file keys/ca.crt --peer-client-cert-auth
                    """
                            .formatted(i, listen, urls.get(i), urls.get(i + 3), cluster, MEMBER));
        }
        String endpoints = String.join(",", urls.subList(0, 3)) + plain;
        return awaitLine(0, "ready to serve client requests")
                && runClient(QUICK, "bench train --cacert keys/ca.crt --endpoints " + endpoints);
    }

    private void copyProfileOptions() throws IOException {
        Files.copy(checkout.path("config/launcher/training.options"), directory.resolve("options"));
    }

    private static String url(int port) {
        return "https://127.0.0.1:" + port;
    }

    /// The command that starts the machine with this number.
    private String up(int machine) {
        return "up --data-dir data%s --client-port %d --peer-port %d --secure-port %d"
                .formatted(
                        machine == 0 ? "" : machine,
                        ports.get(3 * machine),
                        ports.get(3 * machine + 1),
                        ports.get(3 * machine + 2));
    }

    private boolean trainGateway() throws IOException, InterruptedException {
        String up = up(0);
        if (name.endsWith("-terminal")) {
            return trainTerminal(up);
        }
        if (name.endsWith("-nodes")) {
            startServer("-XX:TieredStopAtLevel=4" + RECORD, up + " --nodes 3");
            return awaitLine(0, "Leme is ready")
                    && runClient("", "bench workloads --kubeconfig data/kubeconfig");
        }
        copyProfileOptions();
        startServer(PROFILE + BLOCKING + RECORD, up + OWN_ADDRESS + 0 + " " + MEMBER);
        return awaitLine(0, "Leme is ready")
                && runClient(QUICK, "bench train-gateway --kubeconfig data/kubeconfig")
                && trainMachines();
    }

    /// Two more machines join the one that records, and an application uses keys on all three.
    private boolean trainMachines() throws IOException, InterruptedException {
        for (int i = 1; i < 3; i++) {
            if (!runClient("", "member invite --kubeconfig data/kubeconfig --token-file t" + i)) {
                return false;
            }
            String join = " --join %s --token-file t%d".formatted(url(ports.get(2)), i);
            startServer(PROFILE + " -Xmx400m", up(i) + OWN_ADDRESS + i + join);
        }
        // The gateway that records gets half of the requests.
        String train =
                """
                bench train --kubeconfig data/kubeconfig --endpoints %s --gateways %s
                --cacert data/pki/ca.crt --cert data/pki/gateway.crt --key data/pki/gateway.key
                """
                        .formatted(urls(0, 3, 6), urls(2, 5, 2, 8));
        return awaitLine(1, "Leme is ready")
                && awaitLine(2, "Leme is ready")
                && runClient(QUICK, train);
    }

    private String urls(Integer... indexes) {
        return Stream.of(indexes).map(index -> url(ports.get(index))).collect(joining(","));
    }

    /// The usual commands, on a store without TLS and on a gateway. Every start loads all classes
    /// of the cache, so rare commands are left out.
    private boolean trainTerminal(String up) throws IOException, InterruptedException {
        String url = "http://127.0.0.1:" + ports.get(3);
        startServer(QUICK, up);
        String store =
                "store --listen-client-urls %1$s --advertise-client-urls %1$s".formatted(url);
        startServer(QUICK, store + " --listen-peer-urls http://127.0.0.1:" + ports.get(4));
        String commands =
                """
                kv put a b --endpoints STORE
                get a --endpoints STORE
                status --endpoints STORE
                kv get a --data-dir data
                kv get a --endpoints https://localhost:PORT --cacert data/pki/ca.crt \
                --cert data/pki/admin.crt --key data/pki/admin.key
                status --data-dir data
                status --kubeconfig kubeconfig
                get namespaces --data-dir data
                log namespaces --since 1h --data-dir data
                """;
        String escaped =
                commands.replace("STORE", url)
                        .replace("PORT", ports.get(2).toString())
                        .replace("\n", "\\n");
        Files.writeString(directory.resolve("options"), "-Dleme.training=\"" + escaped + '"');
        if (!awaitLine(0, "Leme is ready") || !awaitLine(1, "ready to serve client requests")) {
            return false;
        }
        // Without the data directory beside it, `status` has the gateway ask the members.
        Files.copy(directory.resolve("data/kubeconfig"), directory.resolve("kubeconfig"));
        return runClient("@options" + RECORD, "kv put a b --data-dir data");
    }

    /// The server ends with its input, and so also if this process is killed.
    private void startServer(String javaOptions, String arguments) throws IOException {
        String words = arguments + " --exit-on-stdin-close";
        ProcessBuilder server = process("server" + servers.size(), javaOptions, words);
        if (inBackground && Checkout.isInstalled("chrt")) {
            server.command().addAll(0, List.of("chrt", "--idle", "0"));
        }
        servers.add(server.start());
    }

    /// A client has no idle priority, because it may build the benchmarks while others wait for the
    /// build's lock.
    private boolean runClient(String javaOptions, String arguments)
            throws IOException, InterruptedException {
        clients.add(process("client", javaOptions, arguments).start());
        return clients.getLast().waitFor() == 0;
    }

    private ProcessBuilder process(String role, String javaOptions, String arguments)
            throws IOException {
        ProcessBuilder process = checkout.process(script, List.of(arguments.split("\\s+")));
        Map<String, String> environment = process.environment();
        environment.keySet().removeIf(variable -> variable.startsWith("LEME_"));
        environment.put("LEME_TRAINING", "on");
        environment.putAll(Map.of("LEME_AOT", "off", "LEME_JAVA_OPTS", javaOptions));
        return process.directory(directory.toFile())
                .redirectInput(ProcessBuilder.Redirect.PIPE)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(role + ".log").toFile());
    }

    /// Waits at most two minutes, and no longer than the server runs.
    private boolean awaitLine(int server, String text) throws IOException, InterruptedException {
        for (int i = 0; i < 600 && !servers.get(server).waitFor(Duration.ofMillis(200)); i++) {
            if (Checkout.read(directory.resolve("server" + server + ".log")).contains(text)) {
                return true;
            }
        }
        return false;
    }

    void saveCache(Path cache) throws IOException {
        Files.move(directory.resolve("recorded.aot"), cache, StandardCopyOption.ATOMIC_MOVE);
    }

    /// Each file is replaced by a rename, because servers have mapped it, or are about to.
    private void saveLibraries(String program) throws IOException {
        Path libraries = directory.resolve("native");
        ReleaseLibraries.copyNative(
                checkout.classPath(program), libraries, ReleaseTree.localPlatform(checkout));
        Path saved = Files.createDirectories(checkout.output(program, "native"));
        for (Path file : Checkout.walk(libraries).stream().filter(Files::isRegularFile).toList()) {
            Files.move(file, saved.resolve(file.getFileName()), StandardCopyOption.ATOMIC_MOVE);
        }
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
        for (Process process : Stream.concat(clients.stream(), servers.stream()).toList()) {
            // The id of one that has ended may belong to another process by now.
            if (process.isAlive()) {
                // The parent first, because a script goes on when its child ends.
                List<ProcessHandle> descendants = process.descendants().toList();
                process.destroyForcibly().onExit().join();
                descendants.forEach(ProcessHandle::destroyForcibly);
            }
        }
        Checkout.delete(directory);
    }
}
