package io.leme.launcher.cluster;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.lifecycle.Closer;
import io.leme.gateway.config.ServerSettings;
import io.leme.gateway.config.TokenKeyFiles;
import io.leme.gateway.config.TrustSettings;
import io.leme.launcher.cli.NamedFiles;
import io.leme.launcher.flag.ParsedFlags;
import io.leme.launcher.process.SharedKeys;
import io.leme.launcher.process.TestGateway;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.ClientTls;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PkiDirectory;
import io.leme.testbed.cluster.EtcdProcess;
import io.leme.testbed.cluster.ServerPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A whole gateway with two proxies that refuse all dials. Each caller has a port of its own, by
/// which the proxies tell who has asked them.
@Tag("process")
@Timeout(value = 4, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class EgressSelectionTest {
    private static final String DEFAULT = "/api/v1/namespaces/default/";

    @TempDir Path folder;
    @AutoClose private final Closer closer = new Closer();
    private final Map<String, Integer> ports = new HashMap<>();
    private HttpClient http;
    private String url;

    @Test
    void eachCallerUsesTheSelectionThatKubeApiserverUses() throws Exception {
        PkiDirectory keys = SharedKeys.in(folder.resolve("pki"));
        var cluster = closer.add(new FakeEgressProxy(FakeEgressProxy.Kind.GRPC, folder, keys));
        var control = closer.add(new FakeEgressProxy(FakeEgressProxy.Kind.TCP, folder, keys));
        cluster.behavior = FakeEgressProxy.Behavior.REFUSING;
        control.behavior = FakeEgressProxy.Behavior.REFUSING;
        start(keys, cluster.config(control.selection("controlplane")));

        createCallers();
        createConvertedKind();

        assertThat(get(DEFAULT + "pods/a/log", "admin")).contains("No agent available");
        assertThat(get(DEFAULT + "pods", "unknown")).contains("Unauthorized");
        assertThat(get(DEFAULT + "pods", "user")).contains("Failure");

        eventually(() -> {
            create(
                    DEFAULT + "podtemplates",
                    """
                    metadata: {generateName: a}
                    template: {spec: {containers: [{name: a, image: a}]}}
                    """);
            post(
                    "/apis/b.test/v2/things",
                    "{apiVersion: b.test/v2, kind: Thing, metadata: {name: a}}");
            return Set.copyOf(cluster.targets).size() + Set.copyOf(control.targets).size()
                    >= ports.size();
        });
        assertThat(cluster.targets)
                .containsOnly(targets("kubelet", "service", "aggregated", "issuer", "conversion"));
        assertThat(control.targets).containsOnly(targets("url", "authn", "authz", "audit"));
        assertThat(get("/metrics", "admin"))
                .contains(
                        "apiserver_egress_dialer_dial_start_total{protocol=\"http_connect\"",
                        "dial_failure_count{protocol=\"grpc\",stage=\"proxy\",transport=\"uds\"}");
    }

    private void start(PkiDirectory keys, Path egress) throws Exception {
        var flags =
                ParsedFlags.gateway(
                        "--etcd-servers=" + closer.add(EtcdProcess.start(folder)).endpoint(),
                        "--egress-selector-config-file=" + egress,
                        "--disable-admission-plugins=ServiceAccount",
                        "--authorization-mode=RBAC,Webhook",
                        "--authorization-webhook-config-file=" + kubeconfig("authz"),
                        "--authentication-token-webhook-config-file=" + kubeconfig("authn"),
                        "--authentication-config=" + issuers(),
                        "--audit-webhook-config-file=" + kubeconfig("audit"),
                        "--audit-webhook-mode=blocking",
                        "--audit-webhook-initial-backoff=1ms",
                        "--audit-policy-file=" + policy());
        NamedFiles.check(flags);
        IdentityFiles own =
                keys.identity("own", CertificateProfile.server("a", List.of("127.0.0.1")));
        Path tokens = write("tokens", "admin,admin,1,system:masters\nuser,user,2\n");
        var trust =
                new TrustSettings(
                        Optional.empty(),
                        Optional.of(tokens),
                        new TokenKeyFiles(own.key(), List.of(own.certificate())),
                        Optional.empty(),
                        Optional.empty());
        var settings =
                new ServerSettings(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        flags.store(),
                        own,
                        trust,
                        Set.of(),
                        flags.api(),
                        flags.kubelets(),
                        flags.storage(),
                        flags.serving(),
                        flags.audit());
        url = "https://127.0.0.1:" + closer.add(TestGateway.serve(settings)).address().getPort();
        http =
                closer.add(
                        HttpClient.newBuilder()
                                .sslContext(ClientTls.trustingAll(Optional.empty()))
                                .build());
    }

    private void createCallers() {
        create(
                "/api/v1/nodes",
                """
                metadata: {name: a}
                status:
                  addresses: [{type: Hostname, address: localhost}]
                  daemonEndpoints: {kubeletEndpoint: {Port: %d}}
                """
                        .formatted(port("kubelet")));
        create(
                DEFAULT + "pods",
                "{metadata: {name: a}, spec: {nodeName: a, containers: [{name: a, image: a}]}}");
        create(
                DEFAULT + "services",
                "{metadata: {name: a}, spec: {type: ExternalName, externalName: localhost}}");
        String service = "service: {namespace: default, name: a, port: %d}";
        create(
                "/apis/apiregistration.k8s.io/v1/apiservices",
                """
                metadata: {name: v1.a.test}
                spec: {group: a.test, version: v1, groupPriorityMinimum: 1, versionPriority: 1, %s}
                """
                        .formatted(service.formatted(port("aggregated"))));
        for (String client :
                List.of(
                        service.formatted(port("service")),
                        "url: 'https://localhost:" + port("url") + "'")) {
            create(
                    "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations",
                    """
                    metadata: {generateName: a}
                    webhooks:
                    - name: a.b.test
                      clientConfig: {%s}
                      admissionReviewVersions: [v1]
                      sideEffects: None
                      failurePolicy: Ignore
                      rules:
                      - {operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: ['*']}
                    """
                            .formatted(client));
        }
    }

    private void createConvertedKind() {
        create(
                "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
                """
                metadata: {name: things.b.test}
                spec:
                  group: b.test
                  scope: Cluster
                  names: {plural: things, kind: Thing}
                  versions:
                  - {name: v1, served: true, storage: true, schema: %2$s}
                  - {name: v2, served: true, storage: false, schema: %2$s}
                  conversion:
                    strategy: Webhook
                    webhook:
                      conversionReviewVersions: [v1]
                      clientConfig: {service: {namespace: default, name: a, port: %1$d}}
                """
                        .formatted(port("conversion"), "{openAPIV3Schema: {type: object}}"));
    }

    private Path issuers() throws IOException {
        return write(
                "issuers",
                """
                apiVersion: apiserver.config.k8s.io/v1
                kind: AuthenticationConfiguration
                jwt:
                - issuer: {url: 'https://localhost:%d', audiences: [a], egressSelectorType: cluster}
                  claimMappings: {username: {claim: sub, prefix: ''}}
                """
                        .formatted(port("issuer")));
    }

    private Path policy() throws IOException {
        return write(
                "policy",
                """
                apiVersion: audit.k8s.io/v1
                kind: Policy
                rules: [{level: Metadata, users: [user]}]
                """);
    }

    private Path kubeconfig(String caller) throws IOException {
        return write(
                caller,
                """
                current-context: a
                clusters: [{name: a, cluster: {server: 'https://localhost:%d'}}]
                users: [{name: a, user: {}}]
                contexts: [{name: a, context: {cluster: a, user: a}}]
                """
                        .formatted(port(caller)));
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    private int port(String caller) {
        return ports.computeIfAbsent(caller, _ -> ServerPorts.next());
    }

    private String[] targets(String... callers) {
        return Stream.of(callers).map(each -> "localhost:" + port(each)).toArray(String[]::new);
    }

    private void create(String path, String yaml) {
        assertThat(post(path, yaml)).contains("creationTimestamp");
    }

    private String post(String path, String yaml) {
        var request =
                HttpRequest.newBuilder()
                        .header("content-type", "application/yaml")
                        .POST(HttpRequest.BodyPublishers.ofString("---\n" + yaml));
        return send(request, path, "admin");
    }

    private String get(String path, String token) {
        return send(HttpRequest.newBuilder(), path, token);
    }

    private String send(HttpRequest.Builder request, String path, String token) {
        request.uri(URI.create(url + path)).header("authorization", "Bearer " + token);
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join().body();
    }
}
