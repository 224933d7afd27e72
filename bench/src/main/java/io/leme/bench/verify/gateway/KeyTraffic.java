package io.leme.bench.verify.gateway;

import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.leme.bench.verify.InjectedAnomaly;
import io.leme.bench.verify.RoundRecorder;
import io.leme.bench.verify.store.NamespaceTraffic;
import io.leme.testbed.cluster.FaultyGateway;
import io.leme.testbed.cluster.GrpcEndpoint;
import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.Target;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Runs the etcd clients of two namespaces. They use the same keys and the same lock, so what leaks
/// from one is a violation in the history of the other.
final class KeyTraffic implements AutoCloseable {
    static final List<String> NAMESPACES = List.of("team-a", "team-b");

    private final List<FaultyGateway> gateways;
    private final String token;
    private final RoundRecorder round;
    private final List<Connections> connections = new ArrayList<>();
    private final List<NamespaceTraffic> namespaces = new ArrayList<>();

    /// @param token of the tenant
    KeyTraffic(List<FaultyGateway> gateways, String token, RoundRecorder round) {
        this.gateways = List.copyOf(gateways);
        this.token = token;
        this.round = round;
    }

    /// The binding that makes the tenant an editor, by the path of its collection.
    static Map<String, String> objects(String namespace) {
        return Map.of(
                "/apis/rbac.authorization.k8s.io/v1/namespaces/" + namespace + "/rolebindings",
                """
                {'metadata':{'name':'keys'},'roleRef':{'kind':'ClusterRole','name':'edit'},
                 'subjects':[{'kind':'User','name':'%s'}]}
                """
                        .formatted(GatewayTraffic.TENANT));
    }

    /// @param rate the most requests for keys in a second, of all namespaces together
    void start(int rate, Duration bound, SplittableRandom random)
            throws IOException, InterruptedException {
        int share = Math.ceilDiv(rate, NAMESPACES.size());
        for (String name : NAMESPACES) {
            List<GrpcEndpoint> endpoints =
                    gateways.stream().map(each -> connect(each, name)).toList();
            namespaces.add(
                    new NamespaceTraffic(name, endpoints, round, share, bound, random.split()));
        }
    }

    private GrpcEndpoint connect(FaultyGateway gateway, String namespace) {
        var tls =
                new Target.Tls(
                        gateway.server().file("pki/ca.crt"), Optional.empty(), Optional.empty());
        connections.add(Connections.open(new Target(List.of(gateway.url()), Optional.of(tls)), 1));
        var headers = new Metadata();
        headers.put(
                Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER),
                "Bearer " + token);
        headers.put(Metadata.Key.of("leme-namespace", Metadata.ASCII_STRING_MARSHALLER), namespace);
        return new GrpcEndpoint(
                namespace + " of " + gateway,
                connections.getLast(),
                MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /// Compacts the store until [#finish], so that a gateway that was cut off can't always resume.
    void compact(LocalCluster store, StoreChangeRecorder objects) {
        NamespaceTraffic.compact(namespaces, store::members, objects::recordedRevision);
    }

    boolean servedSince(long nanos) {
        return namespaces.stream().allMatch(each -> each.servedSince(nanos));
    }

    /// Stops the clients, and records the violations.
    ///
    /// @param directory for the histories, if there are any violations
    void finish(Path directory) throws IOException, InterruptedException {
        for (NamespaceTraffic each : namespaces) {
            each.stop();
        }
        for (NamespaceTraffic each : namespaces) {
            each.finish();
        }
        for (NamespaceTraffic each : namespaces) {
            each.check(directory);
        }
    }

    Stream<InjectedAnomaly> injectAnomalies() {
        return namespaces.stream().flatMap(each -> each.injectAnomalies().stream());
    }

    String describe() {
        return namespaces.stream()
                .map(NamespaceTraffic::describe)
                .collect(Collectors.joining("; "));
    }

    @Override
    public void close() {
        namespaces.forEach(NamespaceTraffic::close);
        connections.forEach(Connections::close);
    }
}
