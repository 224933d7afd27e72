package io.leme.bench.compare;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.CallOutcome;
import io.leme.testbed.cluster.Link;
import io.leme.testbed.cluster.LinkProxy;
import io.leme.testbed.cluster.LocalServer;
import io.leme.testbed.cluster.ServerPorts;
import io.leme.testbed.cluster.ServerProcess;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.cluster.Startup;
import io.leme.testbed.cluster.SystemCommand;
import io.leme.testbed.http.ApiCaller;
import io.leme.testbed.http.ApiEndpoint;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.Polling;
import io.leme.testbed.load.Target;
import io.leme.testbed.report.Figure;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.RangeRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// Machines of `leme up` on loopback, formed as `docs/production.md` says. Their clients are
/// applications with a namespace and a service account each, and call all gateways.
public final class UpCluster implements ServerGroup, AutoCloseable {
    /// With proxies, a machine advertises this address, at which they listen on its ports.
    private static final String PROXY_ADDRESS = "127.0.0.2";

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int CREATING_THREADS = 16;
    private static final String QUOTA =
            """
            {"metadata":{"name":"keys"},
             "spec":{"hard":{"kv.leme.io/bytes":"16Gi","count/keys.kv.leme.io":"100M",
                             "count/leases.kv.leme.io":"1M"}}}
            """;
    private static final String BINDING =
            """
            {"metadata":{"name":"keys"},"roleRef":{"kind":"ClusterRole","name":"leme:keys"},
             "subjects":[{"kind":"ServiceAccount","name":"application","namespace":"$NAMESPACE"}]}
            """;

    private final ServerProgram program;
    private final Path directory;
    private final Closer closer;
    private final Link peers = new Link();
    private final List<UpProcess> machines = new ArrayList<>();
    private final List<Application> applications = new ArrayList<>();
    private Map<Figure, Double> startFigures = Map.of();

    /// @param token of its service account
    public record Application(String namespace, String token) {}

    private static final class UpProcess extends LocalServer {
        private final List<String> command;
        private final URI url;

        UpProcess(Path home, List<String> command, URI url) {
            super(home);
            this.command = command;
            this.url = url;
        }

        @Override
        protected List<String> command() {
            return command;
        }
    }

    private UpCluster(ServerProgram program, Path directory, Closer closer) {
        this.program = program;
        this.directory = directory;
        this.closer = closer;
    }

    /// Returns when all machines vote, and each serves the keys of the applications.
    ///
    /// @param proxied whether [#setRoundTrip] has an effect, which needs Linux
    public static UpCluster start(ServerProgram program, int size, Path directory, boolean proxied)
            throws IOException, InterruptedException {
        return Startup.run(closer -> {
            var cluster = new UpCluster(program, directory, closer);
            long start = System.nanoTime();
            for (int i = 0; i < size; i++) {
                cluster.addMachine(proxied);
            }
            cluster.awaitVoters();
            cluster.startFigures = cluster.readySince(start);
            cluster.applications.addAll(
                    cluster.createApplications(List.of("measured", "neighbour"), true));
            return cluster;
        });
    }

    private void addMachine(boolean proxied) throws IOException, InterruptedException {
        Path home = directory.resolve("m" + (machines.size() + 1));
        List<Integer> ports = ServerPorts.next(3);
        var command = new ArrayList<>(program.command());
        Collections.addAll(
                command,
                "--name=" + home.getFileName(),
                "--data-dir=" + home,
                "--bind-address=127.0.0.1",
                "--secure-port=" + ports.get(0),
                "--client-port=" + ports.get(1),
                "--peer-port=" + ports.get(2),
                "--exit-on-stdin-close");
        if (proxied) {
            command.add("--advertise-address=" + PROXY_ADDRESS);
            for (int port : ports) {
                var proxy = closer.add(new LinkProxy(new InetSocketAddress(PROXY_ADDRESS, port)));
                proxy.forwardTo(port, port == ports.getLast() ? peers : new Link());
            }
        }
        if (!machines.isEmpty()) {
            String token = "--token-file=" + home + ".token";
            SystemCommand.run(terminal("member", "invite", token));
            Collections.addAll(command, "--join=" + machines.getFirst().url, token);
        }
        var machine = new UpProcess(home, command, ServerPorts.url("https", ports.getFirst()));
        machine.start();
        machines.add(machine);
        closer.add(machine.name(), machine::kill);
        ServerProcess process = machine.process();
        process.awaitReady(
                program.name(), Polling.NORMAL, () -> process.logText().contains("Leme is ready"));
    }

    private String[] terminal(String... words) {
        List<String> command = ServerProgram.lemeTerminalCommand(program.javaOptions());
        Collections.addAll(command, words);
        command.add("--kubeconfig=" + machines.getFirst().file("kubeconfig"));
        return command.toArray(String[]::new);
    }

    private void awaitVoters() throws IOException, InterruptedException {
        Pattern voter = Pattern.compile("(?m)^\\S+ +(leader|follower) ");
        String[] status = terminal("status");
        if (!Polling.until(
                TIMEOUT,
                () ->
                        voter.matcher(SystemCommand.output(status)).results().count()
                                == machines.size())) {
            throw new IOException("not all machines vote:\n" + SystemCommand.output(status));
        }
    }

    /// Returns when each gateway serves their keys.
    ///
    /// @param large whether their quotas have room for every load, instead of being the default
    public List<Application> createApplications(List<String> namespaces, boolean large)
            throws IOException, InterruptedException {
        var created = new ArrayList<Application>();
        try (ApiCaller administrator =
                        ApiEndpoint.read(machines.getFirst().file("kubeconfig")).connect();
                var threads = Executors.newFixedThreadPool(CREATING_THREADS)) {
            var tasks =
                    namespaces.stream()
                            .<Callable<Application>>map(
                                    name -> () -> createApplication(administrator, name, large))
                            .toList();
            for (Future<Application> each : threads.invokeAll(tasks.subList(0, tasks.size() - 1))) {
                created.add(each.get());
            }
            // A gateway that knows the last of all bindings knows the others too.
            created.add(createApplication(administrator, namespaces.getLast(), large));
        } catch (ExecutionException failure) {
            throw new IOException(
                    "an application can't be created: " + failure.getCause(), failure);
        }
        try (Connections all = Connections.open(targetOf(created.getLast()), size())) {
            var read = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("health")).build();
            for (int i = 0; i < size(); i++) {
                Channel gateway = all.get(i);
                Supplier<CallOutcome<?>> call =
                        () -> CallOutcome.of(gateway, KVGrpc.getRangeMethod(), read, TIMEOUT);
                if (!Polling.until(TIMEOUT, () -> call.get().isAnswered())) {
                    throw new IOException(machines.get(i) + " serves no key: " + call.get());
                }
            }
        }
        return created;
    }

    private static Application createApplication(
            ApiCaller administrator, String namespace, boolean large)
            throws IOException, InterruptedException {
        String core = "/api/v1/namespaces/" + namespace;
        String named = "{\"metadata\":{\"name\":\"%s\"}}";
        var requests = new ArrayList<OutgoingRequest>();
        requests.add(OutgoingRequest.post("/api/v1/namespaces", named.formatted(namespace)));
        requests.add(
                OutgoingRequest.post(core + "/serviceaccounts", named.formatted("application")));
        if (large) {
            requests.add(OutgoingRequest.post(core + "/resourcequotas", QUOTA));
        }
        String bindings =
                "/apis/rbac.authorization.k8s.io/v1/namespaces/" + namespace + "/rolebindings";
        requests.add(OutgoingRequest.post(bindings, BINDING.replace("$NAMESPACE", namespace)));
        for (OutgoingRequest request : requests) {
            administrator.awaitStatus(request, TIMEOUT, 201, 404, 429, 503);
        }
        // The controller of namespaces writes this last, and would else do so during a measurement.
        administrator.awaitStatus(
                OutgoingRequest.get(core + "/configmaps/kube-root-ca.crt"),
                TIMEOUT,
                200,
                404,
                429,
                503);
        var token =
                OutgoingRequest.post(
                        core + "/serviceaccounts/application/token",
                        "{\"spec\":{\"expirationSeconds\":86400}}");
        return new Application(
                namespace, administrator.call(token, 201).json().at("/status/token").asText());
    }

    /// The one that is measured.
    public Application application() {
        return applications.getFirst();
    }

    @Override
    public Target target() {
        return targetOf(application());
    }

    @Override
    public Target neighbourTarget() {
        return targetOf(applications.getLast());
    }

    public Target targetOf(Application application) {
        var tls =
                new Target.Tls(
                        machines.getFirst().file("pki/ca.crt"), Optional.empty(), Optional.empty());
        List<URI> gateways = machines.stream().map(each -> each.url).toList();
        return new Target(
                gateways, Optional.of(tls), Map.of("authorization", "Bearer " + application.token));
    }

    @Override
    public int size() {
        return machines.size();
    }

    @Override
    public void setRoundTrip(Duration roundTrip) {
        peers.setDelay(roundTrip.dividedBy(2));
    }

    @Override
    public Map<Figure, Double> startFigures() {
        return startFigures;
    }

    @Override
    public List<Long> processIds() {
        return machines.stream().map(LocalServer::pid).toList();
    }

    /// Kills the machines, because a gateway takes its time to stop, and their data is not kept.
    @Override
    public void close() {
        closer.close();
    }
}
