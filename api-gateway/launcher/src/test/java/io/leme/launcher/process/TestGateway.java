package io.leme.launcher.process;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.util.ClientBuilder;
import io.kubernetes.client.util.KubeConfig;
import io.leme.gateway.config.ApiSettings;
import io.leme.gateway.config.AuditSettings;
import io.leme.gateway.config.KubeletSettings;
import io.leme.gateway.config.ServerSettings;
import io.leme.gateway.config.ServingSettings;
import io.leme.gateway.config.StoreAccess;
import io.leme.gateway.config.TokenKeyFiles;
import io.leme.gateway.config.TrustSettings;
import io.leme.gateway.inprocess.ServedApi;
import io.leme.gateway.server.ApiExtension;
import io.leme.gateway.server.GatewayServer;
import io.leme.machinery.meta.BuiltInController;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PkiDirectory;
import io.leme.testbed.cluster.EtcdProcess;
import io.leme.testbed.cluster.ServerPorts;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// A gateway in this process on a real etcd, that can be stopped and started again at its address.
public final class TestGateway implements AutoCloseable {
    private final EtcdProcess etcd;
    private final IdentityFiles admin;
    private final ServerSettings settings;
    private final Path authority;
    private volatile GatewayServer server;

    private interface FirstStart {
        GatewayServer with(ServerSettings settings) throws IOException;
    }

    private TestGateway(
            EtcdProcess etcd, PkiDirectory keys, int port, ApiSettings api, FirstStart start)
            throws IOException {
        this.etcd = etcd;
        this.admin = keys.identity("admin", SharedKeys.ADMIN);
        this.authority = keys.authorityCertificate();
        IdentityFiles identity =
                keys.identity(
                        "server",
                        CertificateProfile.server("leme", List.of("localhost", "127.0.0.1")));
        IdentityFiles accounts = keys.identity("accounts", CertificateProfile.client("accounts"));
        this.settings =
                new ServerSettings(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                        new StoreAccess(
                                List.of(etcd.endpoint()),
                                Optional.empty(),
                                Optional.empty(),
                                StoreAccess.DEFAULT_PREFIX),
                        identity,
                        new TrustSettings(
                                Optional.of(authority),
                                Optional.empty(),
                                new TokenKeyFiles(accounts.key(), List.of(accounts.certificate())),
                                Optional.of(authority),
                                Optional.empty()),
                        EnumSet.allOf(BuiltInController.class),
                        api,
                        KubeletSettings.STANDARD,
                        DefaultSettings.STORAGE,
                        ServingSettings.STANDARD,
                        AuditSettings.NONE);
        this.server = start.with(settings);
    }

    /// @param folder for everything; empty
    public static TestGateway start(Path folder) throws IOException {
        return start(folder, ServerPorts.next(), DefaultSettings.API);
    }

    /// @param folder for everything; empty
    /// @param port 0 for any; a restart takes another one then
    public static TestGateway start(Path folder, int port, ApiSettings api) throws IOException {
        PkiDirectory keys = SharedKeys.in(folder.resolve("pki"));
        return new TestGateway(EtcdProcess.start(folder), keys, port, api, TestGateway::serve);
    }

    /// For controllers in this process. A restart ends their API and their clock.
    ///
    /// @param clock of the timestamps in objects
    public static TestGateway start(
            Path folder, ApiSettings served, InstantSource clock, Consumer<ServedApi> user)
            throws IOException {
        FirstStart start =
                settings -> {
                    GatewayServer server = GatewayServer.open(settings, GatewayServer.schemas());
                    try {
                        server.serve(
                                clock,
                                api -> {
                                    user.accept(api);
                                    return ApiExtension.NONE;
                                });
                        return server;
                    } catch (InterruptedException e) {
                        server.close();
                        throw new AssertionError(e);
                    }
                };
        PkiDirectory keys = SharedKeys.in(folder.resolve("pki"));
        return new TestGateway(EtcdProcess.start(folder), keys, 0, served, start);
    }

    /// The port that the gateway listens on.
    int port() {
        int fixed = settings.listen().getPort();
        return fixed == 0 ? server.address().getPort() : fixed;
    }

    public String url() {
        return "https://127.0.0.1:" + port();
    }

    /// A kubeconfig of the administrator, as text.
    ///
    /// @param namespace of commands that name none
    public String kubeconfig(String namespace) {
        return """
        apiVersion: v1
        kind: Config
        current-context: test
        clusters:
        - {name: test, cluster: {server: "%s", certificate-authority: "%s"}}
        users:
        - {name: admin, user: {client-certificate: "%s", client-key: "%s"}}
        contexts:
        - {name: test, context: {cluster: test, user: admin, namespace: %s}}
        """
                .formatted(url(), authority, admin.certificate(), admin.key(), namespace);
    }

    /// A client of the administrator's in a new namespace, for the caller to close.
    public KubernetesClient fabric8(String namespace) {
        KubernetesClient client =
                new KubernetesClientBuilder()
                        .withConfig(Config.fromKubeconfig(kubeconfig(namespace)))
                        .build();
        client.namespaces()
                .resource(
                        new NamespaceBuilder()
                                .withNewMetadata()
                                .withName(namespace)
                                .endMetadata()
                                .build())
                .create();
        return client;
    }

    /// The official Java client, as the administrator.
    public ApiClient officialClient(String namespace) throws IOException {
        var config = KubeConfig.loadKubeConfig(new StringReader(kubeconfig(namespace)));
        return ClientBuilder.kubeconfig(config).build();
    }

    public IdentityFiles admin() {
        return admin;
    }

    public void restart() throws IOException {
        server.close();
        server = serve(settings);
    }

    /// Kills the store, and starts the gateway again.
    ///
    /// @return completes when the gateway is ready
    CompletableFuture<Void> restartWithoutStore() throws InterruptedException {
        server.close();
        etcd.kill();
        return CompletableFuture.runAsync(() -> {
            try {
                server = serve(settings);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    void killStore() throws InterruptedException {
        etcd.kill();
    }

    /// Kills the store and starts it again with its data.
    public void restartStore() throws IOException, InterruptedException {
        etcd.restart();
    }

    @Override
    public void close() throws InterruptedException {
        server.close();
        etcd.close();
    }

    /// Starts a gateway, and returns when it is ready.
    public static GatewayServer serve(ServerSettings settings) throws IOException {
        GatewayServer started = GatewayServer.open(settings, GatewayServer.schemas());
        try {
            started.serve();
            return started;
        } catch (InterruptedException e) {
            started.close();
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while the gateway was starting");
        } catch (IOException | RuntimeException e) {
            started.close();
            throw e;
        }
    }
}
