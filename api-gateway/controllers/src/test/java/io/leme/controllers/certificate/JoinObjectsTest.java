package io.leme.controllers.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.ClusterFixture;
import io.leme.controllers.ControllerSet;
import io.leme.controllers.config.JoinCredentials;
import io.leme.controllers.config.WorkerSettings;
import io.leme.controllers.informer.ControllerContext;
import io.leme.gateway.http.probe.VersionHandler;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.meta.BuiltInController;
import io.leme.machinery.meta.format.IpNetwork;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JoinObjectsTest extends ClusterFixture {
    private static final String INFO = "kube-public/cluster-info";
    private static final ApiKind BINDING =
            ApiKind.v1("rbac.authorization.k8s.io", "ClusterRoleBinding", "clusterrolebindings");

    @TempDir private Path folder;

    @Test
    void clusterInfoIsSignedByEachSigningTokenUntilItExpires() {
        create(
                ApiKind.CONFIG_MAP,
                "{metadata: {namespace: kube-public, name: cluster-info},"
                        + " data: {kubeconfig: content}}");
        publishGateway();
        start();

        createToken(
                "abcdef", "usage-bootstrap-signing: 'true', expiration: '2026-11-23T02:02:03Z'");
        createToken("nosign", "usage-bootstrap-authentication: 'true'");
        advanceSeconds(3599);
        assertThat(info().properties()).hasSize(2);
        assertThat(info().path("jws-kubeconfig-abcdef").asText())
                .isEqualTo(
                        "eyJhbGciOiJIUzI1NiIsImtpZCI6ImFiY2RlZiJ9.."
                                + "psz1NayrXM3IaFzKZGsb5n_mBl7MjtlsZ1xE8MRmF_4");
        advanceSeconds(1);

        assertThat(info()).isEqualTo(yaml("kubeconfig: content"));
        assertThat(names(ApiKind.SECRET)).containsExactly("bootstrap-token-nosign");
    }

    @Test
    void clusterInfoFollowsTheAddressOfTheGateway() {
        start();
        createToken("abcdef", "usage-bootstrap-signing: 'true'");
        publishGateway();
        JsonNode before = info();
        assertThat(yaml(before.path("kubeconfig").asText()).at("/clusters/0/cluster"))
                .isEqualTo(
                        yaml(
                                "{server: 'https://127.0.0.1:6443',"
                                        + " certificate-authority-data: Y2E=}"));

        create(
                ApiKind.ENDPOINTS,
                "{metadata: {name: kubernetes}, subsets: [{addresses: [{ip: '2001:db8::1'}]}]}");

        assertThat(info().path("kubeconfig").asText()).contains("https://[2001:db8::1]:6443");
        assertThat(info().get("jws-kubeconfig-abcdef"))
                .isNotNull()
                .isNotEqualTo(before.get("jws-kubeconfig-abcdef"));
    }

    @Test
    void anInterruptedInstallationIsCompletedAndAWithdrawnRightStaysAway() {
        failRequests("killed", request -> request.kind().equals(BINDING));
        start().close();
        intercept(_ -> {});
        start().close();
        delete(BINDING, "kubeadm:node-autoapprove-bootstrap");

        start();

        assertThat(names(BINDING))
                .containsExactly(
                        "kubeadm:get-nodes",
                        "kubeadm:kubelet-bootstrap",
                        "kubeadm:node-autoapprove-certificate-rotation");
        assertThat(names(ApiKind.CONFIG_MAP)).containsExactly("kubeadm-config", "kubelet-config");
        assertThat(VersionHandler.VERSION)
                .startsWith(
                        yaml(get(ApiKind.CONFIG_MAP, "kube-system/kubeadm-config")
                                        .tree()
                                        .at("/data/ClusterConfiguration")
                                        .asText())
                                .get("kubernetesVersion")
                                .asText());
    }

    @Test
    void aConfigurationWithoutAPodSubnetGetsIt() {
        run(context -> KubeadmObjects.register(context, Optional.empty())).close();

        start();

        assertThat(
                        get(ApiKind.CONFIG_MAP, "kube-system/kubeadm-config")
                                .tree()
                                .at("/data/ClusterConfiguration")
                                .asText())
                .endsWith("\nnetworking:\n  podSubnet: 10.244.0.0/16\n");
    }

    @Test
    void anInterruptedInstallationOfAddOnsIsCompletedAndTheTokenExpires() {
        failRequests("killed", request -> request.kind().equals(ApiKind.DEPLOYMENT));
        lead("192.0.2.1", Optional.empty()).close();
        assertThat(names(ApiKind.SERVICE)).contains("kube-dns");
        intercept(_ -> {});

        lead("192.0.2.1", Optional.empty()).close();
        run(BootstrapTokenCleaner::register);

        assertThat(get(ApiKind.DEPLOYMENT, "kube-system/coredns").spec().findValuesAsText("image"))
                .containsExactly("images.test/coredns:v1.14.2");
        advanceSeconds(3599);
        assertThat(names(ApiKind.SECRET)).hasSize(1);
        advanceSeconds(1);
        assertThat(names(ApiKind.SECRET)).isEmpty();
    }

    @Test
    void theObjectsNameTheLoadBalancerOrElseTheMachineThatLeads() {
        var balancer = new WorkerSettings.Endpoint("api.test", OptionalInt.empty());
        lead("192.0.2.1", Optional.empty()).close();

        lead("192.0.2.2", Optional.of(balancer)).close();
        assertThat(mapsWith("api.test:6443"))
                .containsExactly("cluster-info", "kube-proxy", "kubeadm-config");
        assertThat(mapsWith("192.0.2.")).isEmpty();

        lead("192.0.2.3", Optional.empty());
        assertThat(mapsWith("192.0.2.3:6443")).containsExactly("cluster-info", "kube-proxy");
        assertThat(mapsWith("api.test")).isEmpty();
    }

    @Test
    void aStartReplacesOnlyTheTokenOfItsOwnMachine() {
        lead("192.0.2.1", Optional.empty()).close();
        List<String> ofFirst = names(ApiKind.SECRET);

        lead("192.0.2.2", Optional.empty()).close();
        lead("192.0.2.2", Optional.empty());

        assertThat(names(ApiKind.SECRET)).hasSize(2).containsAll(ofFirst);
    }

    @Test
    void clusterInfoFollowsTheFileOfAuthorities(@TempDir Path next) throws Exception {
        lead("192.0.2.1", Optional.empty());
        String both = Files.readString(authorityIn(folder)) + Files.readString(authorityIn(next));

        Files.writeString(authorityIn(folder), both);
        advanceSeconds(1);

        assertThat(mapsWith(Base64Text.encode(both))).containsExactly("cluster-info");
    }

    @Test
    void aClockThatIsSetBackDoesNotProlongThePrintedToken() {
        lead("192.0.2.1", Optional.empty());

        stepTimeOfDay(Duration.ofDays(-730));

        assertThat(names(ApiKind.SECRET)).hasSize(1);
        advance(Duration.ofHours(1));
        assertThat(names(ApiKind.SECRET)).isEmpty();
    }

    @Test
    void anUnreadableConfigurationGivesNoNetworkAndStopsNoStart() {
        ControllerContext context = lead("192.0.2.1", Optional.empty());
        damage(ApiKind.CONFIG_MAP, "kube-system/kubeadm-config");
        var given =
                new WorkerSettings(
                        "",
                        Optional.empty(),
                        IpNetwork.parse("10.244.0.0/16"),
                        "",
                        "",
                        Duration.ZERO,
                        false);

        assertThat(WorkerInstaller.withInstalledNetwork(context, given).clusterCidr()).isEmpty();
    }

    private List<String> mapsWith(String text) {
        return names(ApiKind.CONFIG_MAP, map -> map.tree().path("data").toString().contains(text));
    }

    private Path authorityIn(Path keys) {
        return PkiDirectory.open(keys, clock, new SecureRandom()).authorityCertificate();
    }

    /// Starts a machine that runs the controllers.
    private ControllerContext lead(String address, Optional<WorkerSettings.Endpoint> balancer) {
        var settings =
                new WorkerSettings(
                        address,
                        balancer,
                        Optional.empty(),
                        "10.96.0.10",
                        "images.test",
                        Duration.ofHours(1),
                        false);
        Path authorities = authorityIn(folder);
        var join =
                JoinCredentials.create(
                        settings.nodeEndpoint(6443),
                        PemFiles.certificates(authorities).getFirst(),
                        START.plus(settings.tokenTtl()),
                        new SecureRandom());
        return run(context -> {
            var _ = WorkerInstaller.registerToken(context, address, join, settings.tokenTtl());
            var _ = WorkerInstaller.register(context, settings, authorities, join);
        });
    }

    private ControllerContext start() {
        return run(context -> {
            ControllerSet.issuers(Optional.empty(), Optional.empty())
                    .register(context, EnumSet.allOf(BuiltInController.class));
            ClusterInfoPublisher.register(context);
            KubeadmObjects.register(context, IpNetwork.parse("10.244.0.0/16"));
        });
    }

    private void publishGateway() {
        create(
                ApiKind.SERVICE,
                "{metadata: {name: kubernetes}, spec: {ports: [{port: 443, targetPort: 6443}]}}");
        create(
                ApiKind.CONFIG_MAP,
                "{metadata: {namespace: kube-public, name: kube-root-ca.crt}, data: {ca.crt: ca}}");
    }

    private void createToken(String id, String more) {
        create(
                ApiKind.SECRET,
                """
                metadata: {namespace: kube-system, name: bootstrap-token-%s}
                type: bootstrap.kubernetes.io/token
                stringData: {token-id: %s, token-secret: 0123456789abcdef, %s}
                """
                        .formatted(id, id, more));
    }

    private JsonNode info() {
        return get(ApiKind.CONFIG_MAP, INFO).tree().path("data");
    }
}
