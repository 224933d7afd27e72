package io.leme.test;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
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

    /// From the key of one zero byte on, without an end.
    private static final String ALL_KEYS = "{\"key\":\"AA==\",\"range_end\":\"AA==\"}";

    private static final int OK = 200;

    private final @Nullable Path home;
    private final List<String> options;
    private final Deque<LemeProcess> processes = new ConcurrentLinkedDeque<>();
    private final Once<KubernetesServer> kubernetes = new Once<>(this::startKubernetes);
    private final Queue<String> idleStores = new ConcurrentLinkedQueue<>();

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

    /// The endpoints of an empty store with etcd's API, which nobody else uses until it is
    /// returned.
    String borrowStore() {
        String idle = idleStores.poll();
        return idle == null ? startStore() : idle;
    }

    /// Empties a store for its next user. One that can't be emptied is not used again.
    void returnStore(String endpoints) {
        HttpRequest deletion =
                HttpRequest.newBuilder(URI.create(endpoints + "/v3/kv/deleterange"))
                        .POST(BodyPublishers.ofString(ALL_KEYS))
                        .build();
        try {
            HttpResponse<Void> response =
                    HttpClient.newHttpClient().send(deletion, BodyHandlers.discarding());
            if (response.statusCode() == OK) {
                idleStores.add(endpoints);
            }
        } catch (IOException e) {
            // The store has ended, which its log tells.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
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
        return KubernetesServer.at(Path.of(kubeconfig));
    }

    private String startStore() {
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
        return process.log().find(Pattern.compile("listening for clients on \\[(http[^,\\]]+)"));
    }

    private LemeProcess start(List<String> arguments) {
        LemeProcess process = LemeProcess.start(LemeCommand.find(home), arguments);
        processes.add(process);
        return process;
    }
}
