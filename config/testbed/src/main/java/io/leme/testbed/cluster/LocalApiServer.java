package io.leme.testbed.cluster;

import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.LocalCluster.Network;
import io.leme.testbed.http.ApiEndpoint;
import io.leme.testbed.load.Polling;
import io.leme.testbed.load.Target;
import io.leme.testbed.report.Figure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs `leme up` or `leme gateway` on free loopback ports. Closing it stops the process, and
/// releases the store and the temporary directory that were created for it.
public final class LocalApiServer extends LocalServer implements ApiServer {
    /// Its name in the results.
    public static final String NAME = "leme";

    private static final Pattern TOTAL_BYTES = Pattern.compile("(?m)^Total\\s+\\d+\\s+(\\d+)");

    private final List<String> command;
    private final Closer closer;
    private List<Long> storeIds = List.of();

    private long startNanos;
    private Map<Figure, Double> startFigures = Map.of();

    private LocalApiServer(List<String> command, Path home, Closer closer) throws IOException {
        super(home);
        this.command = Stream.concat(command.stream(), Stream.of("--data-dir=" + home)).toList();
        this.closer = closer;
        start();
        closer.add("API server", () -> process().close());
    }

    /// Starts `leme up` in a temporary directory below `parent`, and waits until it is ready.
    public static LocalApiServer up(Path parent, List<String> javaOptions, String... flags)
            throws IOException, InterruptedException {
        return upOf(ServerProgram.lemeUpCommand(javaOptions), parent, flags);
    }

    static LocalApiServer upOf(List<String> up, Path parent, String... flags)
            throws IOException, InterruptedException {
        return Startup.run(closer -> {
            Path home = closer.add(DataDirectory.create(parent)).path().resolve("up");
            return new LocalApiServer(upCommand(up, flags), home, closer).awaitReady();
        });
    }

    /// Like [#up], with a data directory that is kept.
    public static LocalApiServer upIn(Path home, List<String> javaOptions, String... flags)
            throws IOException, InterruptedException {
        List<String> command = upCommand(ServerProgram.lemeUpCommand(javaOptions), flags);
        return Startup.run(closer -> new LocalApiServer(command, home, closer).awaitReady());
    }

    /// Makes the AOT cache of tests. `--nodes` also loads the classes of the simulated cluster.
    ///
    /// @param javaOptions that write the cache when the server ends
    public static void train(List<String> javaOptions) throws IOException, InterruptedException {
        List<String> up = ServerProgram.javaCommand("io.leme.launcher.LemeMain", javaOptions);
        up.add("up");
        Path log = Files.writeString(Path.of("target", "test-aot.log"), "");
        try (var server = ServerProcess.start(upCommand(up, "--in-memory", "--nodes=1"), log)) {
            server.awaitReady(
                    NAME, Polling.NORMAL, () -> server.logText().contains("Leme is ready"));
            server.requestStop();
            server.awaitExit(Duration.ofMinutes(5));
        }
    }

    /// Like [#up], with `leme gateway` and a store of one member in a second process.
    static LocalApiServer withStore(Path parent, List<String> javaOptions, ServerProgram program)
            throws IOException, InterruptedException {
        return Startup.run(closer -> {
            Path data = closer.add(DataDirectory.create(parent)).path();
            long start = System.nanoTime();
            var store = closer.add(LocalCluster.start(program, 1, data, Network.PLAIN));
            var command = gatewayCommand(store.target(), ServerPorts.next(), javaOptions);
            var server = new LocalApiServer(command, data.resolve("gateway"), closer);
            server.storeIds = store.processIds();
            server.startNanos = start;
            return server.awaitReady();
        });
    }

    /// Starts `leme gateway` for a running store, and returns before it is ready.
    ///
    /// @param home the data directory; the log is `HOME.log`
    public static LocalApiServer gateway(
            Path home, Target store, int port, List<String> javaOptions, List<String> flags)
            throws IOException {
        List<String> command = gatewayCommand(store, port, javaOptions);
        command.addAll(flags);
        return new LocalApiServer(command, home, new Closer());
    }

    private static List<String> upCommand(List<String> up, String... flags) {
        var command = new ArrayList<>(up);
        command.addAll(List.of("--secure-port=0", "--client-port=0", "--peer-port=0"));
        command.add("--exit-on-stdin-close");
        command.addAll(List.of(flags));
        return command;
    }

    private static List<String> gatewayCommand(Target store, int port, List<String> javaOptions) {
        var command =
                ServerProgram.lemeCommand("io.leme.launcher.GatewayMain", javaOptions, "gateway");
        command.add(ServerPorts.flag("--etcd-servers", store.endpoints()));
        store.tls().ifPresent(files -> command.add("--etcd-cafile=" + files.trustedCa()));
        command.add("--secure-port=" + port);
        return command;
    }

    @Override
    protected List<String> command() throws IOException {
        Files.deleteIfExists(file("kubeconfig"));
        startNanos = System.nanoTime();
        return command;
    }

    /// The server writes its kubeconfig when it begins to serve requests.
    public boolean isReady() {
        return Files.exists(file("kubeconfig"));
    }

    public LocalApiServer awaitReady() throws IOException, InterruptedException {
        process().awaitReady("the server in " + file(""), Polling.FAST, this::isReady);
        startFigures = readySince(startNanos);
        return this;
    }

    /// Appends the end of the server's log to a message.
    public String explain(@Nullable String message) {
        return message + "; the server's log ends with:\n" + process().logTail();
    }

    /// Heap size after a full collection; -1 if the JDK has no `jcmd`, or the process does not
    /// answer. Other servers can't be asked, because `jcmd` sends a signal that ends a Go program.
    public long liveHeapBytes() {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        String text = SystemCommand.output(jcmd, Long.toString(pid()), "GC.class_histogram");
        Matcher total = TOTAL_BYTES.matcher(text);
        return total.find() ? Long.parseLong(total.group(1)) : -1;
    }

    @Override
    public ApiEndpoint endpoint() throws IOException {
        return ApiEndpoint.read(file("kubeconfig")).named(NAME);
    }

    @Override
    public List<Long> processIds() {
        return Stream.concat(Stream.of(pid()), storeIds.stream()).toList();
    }

    @Override
    public Map<Figure, Double> startFigures() {
        return startFigures;
    }

    @Override
    public boolean outlivesRun() {
        return false;
    }

    @Override
    public void close() {
        closer.close();
    }
}
