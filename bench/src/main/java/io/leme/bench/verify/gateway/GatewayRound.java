package io.leme.bench.verify.gateway;

import static io.leme.bench.verify.gateway.GatewayCaller.ADMINISTRATOR;
import static io.leme.bench.verify.gateway.GatewayCaller.TENANT;

import io.leme.bench.verify.FaultCampaign;
import io.leme.bench.verify.FaultSchedule;
import io.leme.bench.verify.RoundContext;
import io.leme.bench.verify.RoundPlan;
import io.leme.bench.verify.RoundReport;
import io.leme.bench.verify.recording.RecordedHistory;
import io.leme.bench.verify.recording.Recording;
import io.leme.bench.verify.store.HistoryChecks;
import io.leme.bench.verify.store.RestEndpoint;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.DataDirectory;
import io.leme.testbed.cluster.FaultyGateway;
import io.leme.testbed.cluster.GrpcEndpoint;
import io.leme.testbed.cluster.LocalApiServer;
import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.LocalCluster.Network;
import io.leme.testbed.cluster.LocalServer;
import io.leme.testbed.cluster.ServerPorts;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.cluster.StoreLinks;
import io.leme.testbed.fault.ClientFaults;
import io.leme.testbed.fault.FaultKind;
import io.leme.testbed.fault.GatewayFaultKind;
import io.leme.testbed.fault.NamedFault;
import io.leme.testbed.fault.StoreFaults;
import io.leme.testbed.http.ApiCaller;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.Polling;
import io.leme.testbed.load.Target;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/// A round on two gateways and three members. The second gateway lags throughout, and reads all
/// kinds through its index. At the end, the store is restored under both.
///
/// @param javaOptions of all servers
public record GatewayRound(
        List<String> javaOptions, Set<FaultKind> memberFaults, Set<GatewayFaultKind> gatewayFaults)
        implements FaultCampaign.Round {
    private static final int MEMBERS = 3;
    private static final double LEAST_LAG_MILLIS = 10;
    private static final double MOST_LAG_MILLIS = 200;

    /// Leaves time for a rule to be tightened, and for probes after its bound.
    private static final Duration LONG_CUT = RuleBoundCheck.BOUND.plusSeconds(4);

    @Override
    public List<RoundReport> run(RoundPlan plan, Consumer<String> progress)
            throws IOException, InterruptedException {
        ServerProgram leme = ServerProgram.leme(javaOptions);
        try (var cluster = LocalCluster.start(leme, MEMBERS, plan.directory(), Network.FAULTY);
                var closer = new Closer()) {
            StoreTap tap = closer.add(new StoreTap());
            List<FaultyGateway> gateways =
                    start(cluster.clientUrls(), tap, plan.directory(), closer);
            var servers = new ArrayList<LocalServer>(cluster.members());
            gateways.forEach(each -> servers.add(each.server()));
            RoundContext round = closer.add(new RoundContext(plan, () -> servers));
            return List.of(round.report(run(cluster, gateways, tap, round, closer)));
        }
    }

    /// Starts `g1` and `g2`, and returns when both are ready.
    private List<FaultyGateway> start(
            List<URI> members, StoreTap tap, Path directory, Closer closer)
            throws IOException, InterruptedException {
        String administrator = GatewayCaller.tokenOf(ADMINISTRATOR) + "," + ADMINISTRATOR;
        String tenant = GatewayCaller.tokenOf(TENANT) + "," + TENANT;
        List<String> users = List.of(administrator + ",1,system:masters", tenant + ",2");
        List<String> flags =
                List.of(
                        "--token-auth-file=" + Files.write(directory.resolve("tokens.csv"), users),
                        "--service-cluster-ip-range=" + ScarcityClient.SERVICE_NETWORK);
        Path first = directory.resolve("g1");
        Path second = directory.resolve("g2");
        var g1 = closer.add(start(first, members, tap, flags));
        g1.copyKeysTo(second);
        List<String> indexed =
                Stream.concat(flags.stream(), Stream.of("--watch-cache=false")).toList();
        var g2 = closer.add(start(second, members, tap, indexed));
        g1.server().awaitReady();
        g2.server().awaitReady();
        if (gatewayFaults.contains(GatewayFaultKind.FOREIGN_INDEX)) {
            makeForeignIndex(g1.server().beside(".foreign"), indexed);
            DataDirectory.copy(g1.server().beside(".foreign"), g2.server().beside(".foreign"));
        }
        return List.of(g1, g2);
    }

    private FaultyGateway start(Path home, List<URI> members, StoreTap tap, List<String> flags)
            throws IOException {
        var links = new StoreLinks(members);
        int port = ServerPorts.next();
        var server =
                LocalApiServer.gateway(
                        home, Target.plain(tap.before(links.urls())), port, javaOptions, flags);
        return new FaultyGateway(server, links, ServerPorts.url("https", port));
    }

    /// Runs a gateway of another cluster until it has indexed its namespaces.
    private void makeForeignIndex(Path home, List<String> flags)
            throws IOException, InterruptedException {
        Path directory = Files.createDirectory(home.resolveSibling("other-cluster"));
        try (var other =
                        LocalCluster.start(
                                ServerProgram.leme(javaOptions), 1, directory, Network.FAULTY);
                var gateway = FaultyGateway.start(home, other.clientUrls(), javaOptions, flags)) {
            try (ApiCaller caller = gateway.server().awaitReady().endpoint().connect()) {
                // A list with a selector gets 429 until all namespaces are indexed.
                var list = OutgoingRequest.get("/api/v1/namespaces?labelSelector=a%3Db");
                if (!Polling.until(
                        Duration.ofMinutes(1),
                        () -> caller.attempt(list, ApiCaller.PATIENCE).succeeded())) {
                    throw new IOException("the gateway of the other cluster has made no index");
                }
            }
        }
    }

    /// @return the title of the report, with the amount of data that the checks covered
    private String run(
            LocalCluster cluster,
            List<FaultyGateway> gateways,
            StoreTap tap,
            RoundContext round,
            Closer closer)
            throws IOException, InterruptedException {
        var objects = Recording.ofStore(round, cluster::members);
        var callers = new ArrayList<GatewayCaller>();
        for (FaultyGateway each : gateways) {
            callers.add(GatewayCaller.ofAdministrator(each, round, closer));
        }
        GatewayTraffic.prepare(callers, round);
        if (round.hasViolations()) {
            return "2 gateways";
        }
        var namespaces = new ArrayList<Recording>();
        var rest = new HashMap<GrpcEndpoint, RestEndpoint>();
        for (String name : GatewayTraffic.NAMESPACES) {
            var endpoints = gateways.stream().map(each -> connect(each, name, closer)).toList();
            namespaces.add(new Recording(round, name, () -> endpoints));
            for (int i = 0; i < gateways.size(); i++) {
                rest.put(endpoints.get(i), closer.add(connectRest(gateways.get(i), name)));
            }
        }
        // Short lags are drawn more often, because they leave more requests to collide.
        double factor =
                Math.pow(MOST_LAG_MILLIS / LEAST_LAG_MILLIS, round.newRandom().nextDouble());
        long lag = (long) (LEAST_LAG_MILLIS * factor);
        gateways.getLast().links().setDelay(Duration.ofMillis(lag));

        var faults = new StoreFaults(cluster, round.plan().directory());
        BooleanSupplier due =
                () -> faults.allowService() && gateways.stream().anyMatch(GatewayRound::canServe);
        var traffic = new GatewayTraffic(callers, objects, namespaces, rest, due);
        List<NamedFault> types = new ArrayList<>(faults.types(memberFaults));
        types.addAll(ClientFaults.ofGateways(gateways, gatewayFaults, LONG_CUT));
        new FaultSchedule(types, traffic, round).run(round.plan().duration(), false);
        for (FaultyGateway each : gateways) {
            // Skips a gateway that has been ready, because awaitReady throws if it has died.
            if (!round.hasViolations() && !each.server().isReady()) {
                each.server().awaitReady();
            }
        }
        traffic.finish();

        var keys = new StringJoiner("; ");
        for (Recording each : namespaces) {
            tap.departures().forEach(each::add);
            RecordedHistory checked = HistoryChecks.check(each);
            keys.add(
                    "%s: %s, %s"
                            .formatted(
                                    each.namespace(),
                                    HistoryChecks.describe(checked),
                                    HistoryChecks.describeGatewayClients(checked)));
        }
        objects.catchUp();
        RecordedHistory history = objects.check(GatewayChecks::violations, GatewayAnomalies.ALL);
        new GatewayRestoreCheck(callers, round).run(cluster, GatewayTraffic.NAMESPACES.getFirst());
        String amounts = GatewayChecks.describe(history, round.hasViolations() ? 0 : 1);
        return "2 gateways (lag: %d ms; %s; %s)".formatted(lag, amounts, keys);
    }

    private static boolean canServe(FaultyGateway gateway) {
        return !gateway.server().isClaimed() && gateway.server().isReady();
    }

    private static RestEndpoint connectRest(FaultyGateway gateway, String namespace)
            throws IOException {
        var tls =
                SslContextBuilder.forClient()
                        .sslProvider(SslProvider.JDK)
                        .trustManager(gateway.server().file("pki/ca.crt").toFile());
        SSLContext context = ((JdkSslContext) tls.build()).context();
        return new RestEndpoint(gateway.url(), context, namespace, GatewayCaller.tokenOf(TENANT));
    }

    /// Connects the tenant to etcd's API of a namespace.
    private static GrpcEndpoint connect(FaultyGateway gateway, String namespace, Closer closer) {
        Path authority = gateway.server().file("pki/ca.crt");
        var tls = new Target.Tls(authority, Optional.empty(), Optional.empty());
        String token = "Bearer " + GatewayCaller.tokenOf(TENANT);
        var headers = Map.of("authorization", token, "leme-namespace", namespace);
        var connection =
                Connections.open(new Target(List.of(gateway.url()), Optional.of(tls), headers), 1);
        return new GrpcEndpoint(namespace + " of " + gateway, closer.add(connection));
    }
}
