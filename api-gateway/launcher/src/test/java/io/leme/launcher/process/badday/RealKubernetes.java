package io.leme.launcher.process.badday;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.lifecycle.Closer;
import io.leme.fixtures.Programs;
import io.leme.launcher.process.LoggedProcess;
import io.leme.launcher.process.RawClient;
import io.leme.launcher.process.SharedKeys;
import io.leme.machinery.apiclient.ApiTransport;
import io.leme.machinery.meta.User;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PkiDirectory;
import io.leme.testbed.cluster.EtcdProcess;
import io.leme.testbed.cluster.ServerPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// etcd, kube-apiserver, kube-controller-manager and kube-scheduler as processes on loopback. Their
/// rate limits are lifted and their periods shortened, so that a quiet cluster has finished.
final class RealKubernetes implements StoryCluster {
    private final Path folder;
    private final Closer closer;
    private final PkiDirectory keys;
    private final int port = ServerPorts.next();
    private final HttpApiTransport api;
    private @Nullable LoggedProcess controllers;

    /// Skips the calling test unless the programs are installed.
    RealKubernetes(Path folder, Closer closer) throws Exception {
        Programs.require("kube-apiserver", "kube-controller-manager", "kube-scheduler");
        this.folder = folder;
        this.closer = closer;
        this.keys = SharedKeys.in(folder.resolve("pki"));
        startApiServer(closer.add(EtcdProcess.start(folder)));
        RawClient client = closer.add(RawClient.of(Files.readString(kubeconfig(USER))));
        assertEventually(() ->
                assertThat(client.send("GET", "/readyz", "", "Accept", "*/*").body())
                        .isEqualTo("ok"));
        this.api = new HttpApiTransport(client);
        startScheduler();
    }

    @Override
    public ApiTransport api() {
        return api;
    }

    /// Starts the controller manager anew, because its backoffs grow to a quarter of an hour, and
    /// because it gives up an eviction after five attempts.
    @Override
    public void endBackoffs() throws IOException {
        if (controllers != null) {
            controllers.kill();
        }
        controllers =
                start(
                        "kube-controller-manager",
                        "--kubeconfig=" + kubeconfig("controllers"),
                        "--secure-port=0",
                        "--leader-elect=false",
                        "--kube-api-qps=2000",
                        "--kube-api-burst=2000",
                        "--node-monitor-period=2s",
                        // With a high rate, the retries for one refused taint starve all nodes.
                        "--node-eviction-rate=0.2",
                        "--pvclaimbinder-sync-period=2s",
                        "--disable-force-detach-on-timeout",
                        "--flex-volume-plugin-dir=" + folder.resolve("plugins"));
        controllers.awaitLog("Proceeding to collect garbage");
    }

    private void startApiServer(EtcdProcess etcd) throws IOException {
        IdentityFiles server =
                keys.identity("server", CertificateProfile.server("server", List.of("127.0.0.1")));
        start(
                "kube-apiserver",
                "--etcd-servers=" + etcd.endpoint(),
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                "--endpoint-reconciler-type=none",
                "--secure-port=" + port,
                "--tls-cert-file=" + server.certificate(),
                "--tls-private-key-file=" + server.key(),
                "--client-ca-file=" + keys.authorityCertificate(),
                "--authorization-mode=RBAC",
                "--enable-priority-and-fairness=false",
                "--service-cluster-ip-range=10.96.0.0/16",
                "--service-account-issuer=https://127.0.0.1",
                "--service-account-key-file=" + server.certificate(),
                "--service-account-signing-key-file=" + server.key());
    }

    private void startScheduler() throws IOException {
        String config =
                """
                apiVersion: kubescheduler.config.k8s.io/v1
                kind: KubeSchedulerConfiguration
                clientConnection: {kubeconfig: '%s', qps: 2000, burst: 2000}
                leaderElection: {leaderElect: false}
                podMaxBackoffSeconds: 1
                """
                        .formatted(kubeconfig("scheduler"));
        start(
                "kube-scheduler",
                "--secure-port=0",
                // It can miss that a new volume became available, and would then retry the pod
                // only after five minutes.
                "--pod-max-in-unschedulable-pods-duration=5s",
                "--config=" + Files.writeString(folder.resolve("scheduler.yaml"), config));
    }

    private LoggedProcess start(String... command) throws IOException {
        return closer.add(
                new LoggedProcess(new ProcessBuilder(command), folder.resolve(command[0])));
    }

    private Path kubeconfig(String user) throws IOException {
        IdentityFiles identity = keys.identity(user, CertificateProfile.person(user, User.MASTERS));
        return Files.writeString(
                folder.resolve(user + ".conf"),
                """
                apiVersion: v1
                kind: Config
                current-context: test
                clusters:
                - name: test
                  cluster: {server: 'https://127.0.0.1:%d', certificate-authority: '%s'}
                users: [{name: test, user: {client-certificate: '%s', client-key: '%s'}}]
                contexts: [{name: test, context: {cluster: test, user: test}}]
                """
                        .formatted(
                                port,
                                keys.authorityCertificate(),
                                identity.certificate(),
                                identity.key()));
    }
}
