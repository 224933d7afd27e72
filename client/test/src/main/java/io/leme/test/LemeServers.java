package io.leme.test;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The processes behind a [Leme], each started when it is first needed.
final class LemeServers implements AutoCloseable {
    private static final List<String> FOR_TESTS = List.of("--in-memory", "--exit-on-stdin-close");
    private static final String ANY_PORT = "http://127.0.0.1:0";

    private final @Nullable Path home;
    private final List<String> options;
    private final Deque<LemeProcess> processes = new ConcurrentLinkedDeque<>();
    private final Once<KubernetesServer> kubernetes = new Once<>(this::startKubernetes);
    private final Queue<ReusableStore> idleStores = new ConcurrentLinkedQueue<>();

    /// JUnit's unique IDs of the tests and classes that run.
    private final List<String> running = new ArrayList<>();

    /// The last moment at which none was running.
    private String lastIdle = Leftovers.OLDEST;

    /// Null until the API server has started.
    private volatile @Nullable Leftovers leftovers;

    /// @param home folder of Leme; null to look for it
    /// @param options further options of `leme up`
    LemeServers(@Nullable Path home, List<String> options) {
        this.home = home;
        this.options = List.copyOf(options);
    }

    /// Starts the API server in the background; false if that was done before.
    boolean prepareKubernetes() {
        return kubernetes.start();
    }

    KubernetesServer kubernetes() {
        return kubernetes.get();
    }

    /// Begins a test or a class. Closing the result deletes the objects that were created meanwhile
    /// outside its namespace. If those may belong to a test that runs beside it, they are left to
    /// the class around it, or to the last class that ends.
    ///
    /// @param id JUnit's unique ID, which begins with those of the classes around it
    synchronized AutoCloseable begin(String id) {
        String since = leftovers == null ? Leftovers.OLDEST : leftovers.now();
        if (running.isEmpty()) {
            lastIdle = since;
        }
        running.add(id);
        return () -> end(id, since);
    }

    private synchronized void end(String id, String since) {
        running.remove(id);
        if (leftovers != null && running.stream().allMatch(other -> id.startsWith(other + "/"))) {
            leftovers.deleteSharedObjects(running.isEmpty() ? lastIdle : since);
        }
    }

    /// An empty store, which nobody else uses until it is returned.
    ReusableStore borrowStore() {
        ReusableStore idle = idleStores.poll();
        return idle == null ? startStore() : idle;
    }

    /// Empties a store for its next user, or ends it if it can't be emptied.
    void returnStore(ReusableStore store) {
        if (store.empty()) {
            idleStores.add(store);
        } else {
            store.close();
        }
    }

    /// A position in the logs of the servers, for [#logSince].
    List<Long> logPosition() {
        return processes.stream().map(process -> process.log().position()).toList();
    }

    /// The servers' log since this position.
    String logSince(List<Long> position) {
        StringBuilder text = new StringBuilder();
        int index = 0;
        for (LemeProcess process : processes) {
            text.append(process.log().since(index < position.size() ? position.get(index) : 0));
            index++;
        }
        return text.toString();
    }

    @Override
    public void close() {
        processes.forEach(LemeProcess::close);
    }

    private KubernetesServer startKubernetes() {
        List<String> arguments = new ArrayList<>(List.of("up"));
        arguments.addAll(FOR_TESTS);
        arguments.addAll(List.of("--gateway-port=0", "--client-port=0", "--peer-port=0"));
        arguments.add("--simulation-api");
        if (options.stream().anyMatch(option -> option.split("=", 2)[0].equals("--nodes"))) {
            arguments.add("--proxy-annotated");
        }
        arguments.addAll(options);
        LemeProcess process = start(arguments);
        KubernetesRequests.load();
        process.await("Stop with Ctrl-C.");
        String kubeconfig = process.log().find(Pattern.compile("^ +kubeconfig +(.+)$"));
        KubernetesServer server = KubernetesServer.at(Path.of(kubeconfig));
        leftovers = server.leftovers();
        return server;
    }

    private ReusableStore startStore() {
        List<String> arguments = new ArrayList<>(List.of("store"));
        arguments.addAll(FOR_TESTS);
        for (String flag :
                List.of(
                        "--listen-client-urls",
                        "--advertise-client-urls",
                        "--listen-peer-urls",
                        "--initial-advertise-peer-urls")) {
            arguments.add(flag + "=" + ANY_PORT);
        }
        LemeProcess process = start(arguments);
        process.await("ready to serve client requests");
        Pattern url = Pattern.compile("listening for clients on \\[(http[^,\\]]+)");
        return new ReusableStore(process, process.log().find(url));
    }

    private LemeProcess start(List<String> arguments) {
        LemeProcess process = LemeProcess.start(LemeCommand.find(home), arguments);
        processes.add(process);
        return process;
    }
}
