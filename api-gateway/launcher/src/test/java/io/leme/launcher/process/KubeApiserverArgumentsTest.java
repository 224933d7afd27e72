package io.leme.launcher.process;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.leme.launcher.GatewayMain;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PkiDirectory;
import io.leme.testbed.cluster.EtcdProcess;
import io.leme.testbed.cluster.ServerPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `leme gateway` with exactly the arguments that programs give to kube-apiserver.
@Tag("process")
class KubeApiserverArgumentsTest {
    @TempDir Path folder;
    private final int port = ServerPorts.next();
    private Path certificates;
    private IdentityFiles admin;
    private EtcdProcess etcd;
    private Process gateway;

    @BeforeEach
    void prepare() throws IOException {
        etcd = EtcdProcess.start(folder);
        certificates = folder.resolve("pki");
        PkiDirectory keys = SharedKeys.in(certificates);
        keys.identity("apiserver", CertificateProfile.server("api", List.of("127.0.0.1")));
        keys.identity("sa-signer", CertificateProfile.client("accounts"));
        admin = keys.identity("admin", SharedKeys.ADMIN);
    }

    @AfterEach
    void stop() throws InterruptedException {
        if (gateway != null) {
            gateway.destroyForcibly();
        }
        if (etcd != null) {
            etcd.close();
        }
    }

    /// Those of controller-runtime 0.25.
    @Test
    void envtestStartsTheGateway() throws Exception {
        start(
                "--allow-privileged=true",
                "--authorization-mode=RBAC",
                "--bind-address=127.0.0.1",
                "--cert-dir=" + certificates,
                "--client-ca-file=" + file("ca.crt"),
                "--disable-admission-plugins=ServiceAccount",
                "--etcd-servers=" + etcd.endpoint(),
                "--secure-port=" + port,
                "--service-account-issuer=https://127.0.0.1:" + port + "/",
                "--service-account-key-file=" + file("sa-signer.crt"),
                "--service-account-signing-key-file=" + file("sa-signer.key"),
                "--service-cluster-ip-range=10.0.0.0/24");

        requireService("10.0.0.1");
        assertThat(errors()).doesNotContain("WARN", "ERROR");
    }

    /// Those in the static pod of kubeadm 1.36.
    @Test
    void kubeadmStartsTheGateway() throws Exception {
        writeAccountKeys();
        start(
                "--advertise-address=127.0.0.1",
                "--allow-privileged=true",
                "--authorization-mode=Node,RBAC",
                "--client-ca-file=" + file("ca.crt"),
                "--enable-admission-plugins=NodeRestriction",
                "--enable-bootstrap-token-auth=true",
                "--etcd-cafile=" + file("ca.crt"),
                "--etcd-certfile=" + file("admin.crt"),
                "--etcd-keyfile=" + file("admin.key"),
                "--etcd-servers=" + etcd.endpoint(),
                "--kubelet-client-certificate=" + file("admin.crt"),
                "--kubelet-client-key=" + file("admin.key"),
                "--kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname",
                "--proxy-client-cert-file=" + file("admin.crt"),
                "--proxy-client-key-file=" + file("admin.key"),
                "--requestheader-allowed-names=front-proxy-client",
                "--requestheader-client-ca-file=" + file("ca.crt"),
                "--requestheader-extra-headers-prefix=X-Remote-Extra-",
                "--requestheader-group-headers=X-Remote-Group",
                "--requestheader-username-headers=X-Remote-User",
                "--secure-port=" + port,
                "--service-account-issuer=https://kubernetes.default.svc.cluster.local",
                "--service-account-key-file=" + file("sa.pub"),
                "--service-account-signing-key-file=" + file("sa.key"),
                "--service-cluster-ip-range=10.96.0.0/12",
                "--tls-cert-file=" + file("apiserver.crt"),
                "--tls-private-key-file=" + file("apiserver.key"));

        requireService("10.96.0.1");
        assertThat(errors()).doesNotContain("WARN", "ERROR");
    }

    /// The gateway is ready, issues tokens that it knows, writes no files, and stops when told.
    private void requireService(String address) throws Exception {
        try (KubernetesClient client = client(config())) {
            assertEventually(() -> assertThat(client.raw("/readyz")).isEqualTo("ok"));
            var service = client.services().inNamespace("default").withName("kubernetes").get();
            assertThat(service.getSpec().getClusterIP()).isEqualTo(address);
            assertEventually(() -> requireToken(client));
        }

        gateway.destroy();

        assertThat(gateway.waitFor()).isZero();
        assertThat(folder.resolve("work")).isEmptyDirectory();
        assertThat(file("lock")).doesNotExist();
    }

    /// The account of the token is known, but may not do anything yet.
    private void requireToken(KubernetesClient client) {
        String token =
                client.serviceAccounts()
                        .inNamespace("default")
                        .withName("default")
                        .tokenRequest(new TokenRequestBuilder().withNewSpec().endSpec().build())
                        .getStatus()
                        .getToken();
        Config bearing =
                new ConfigBuilder(Config.empty())
                        .withMasterUrl(url())
                        .withCaCertFile(file("ca.crt").toString())
                        .withOauthToken(token)
                        .build();
        try (KubernetesClient account = client(bearing)) {
            assertThatThrownBy(() -> account.secrets().inNamespace("default").list())
                    .isInstanceOf(KubernetesClientException.class)
                    .hasMessageContaining("system:serviceaccount:default:default");
        }
    }

    private Config config() {
        return new ConfigBuilder(Config.empty())
                .withMasterUrl(url())
                .withCaCertFile(file("ca.crt").toString())
                .withClientCertFile(admin.certificate().toString())
                .withClientKeyFile(admin.key().toString())
                .withRequestRetryBackoffLimit(0)
                .build();
    }

    private static KubernetesClient client(Config config) {
        return new KubernetesClientBuilder().withConfig(config).build();
    }

    private String url() {
        return "https://127.0.0.1:" + port;
    }

    private Path file(String name) {
        return certificates.resolve(name);
    }

    private String errors() throws IOException {
        return Files.readString(folder.resolve("err"));
    }

    private void start(String... arguments) throws IOException {
        List<String> command = JavaCommand.of(GatewayMain.class, arguments);
        gateway =
                new ProcessBuilder(command)
                        .directory(Files.createDirectory(folder.resolve("work")).toFile())
                        .redirectOutput(folder.resolve("out").toFile())
                        .redirectError(folder.resolve("err").toFile())
                        .start();
    }

    /// Any RSA key will do.
    private void writeAccountKeys() throws IOException {
        Files.copy(admin.key(), file("sa.key"));
        byte[] publicKey = admin.read().certificate().getPublicKey().getEncoded();
        String encoded = Base64.getMimeEncoder().encodeToString(publicKey);
        Files.writeString(
                file("sa.pub"),
                "-----BEGIN PUBLIC KEY-----\n" + encoded + "\n-----END PUBLIC KEY-----\n");
    }
}
