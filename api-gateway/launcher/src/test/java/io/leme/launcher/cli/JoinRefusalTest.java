package io.leme.launcher.cli;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.client.LemeClient;
import io.leme.client.kv.ByteSequence;
import io.leme.launcher.flag.JoinOptions;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.flag.UpSettings;
import io.leme.launcher.machine.Join;
import io.leme.launcher.machine.MachineFiles;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.ClientTls;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PkiDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Requests that must leave a cluster of one machine as it was.
@Tag("server")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class JoinRefusalTest {
    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/";

    @AutoClose private TestMachine first;
    private TestMachine second;

    @BeforeAll
    void found(@TempDir Path folder) throws Exception {
        first = new TestMachine(folder.resolve("first")).found();
    }

    @BeforeEach
    void prepare(@TempDir Path folder) {
        second = new TestMachine(folder.resolve("second"));
    }

    @AfterEach
    void nothingHasChanged() {
        second.close();
        assertThat(first.votes()).containsExactly(true);
        assertThat(second.data.resolve("cluster")).doesNotExist();
        assertThat(second.data.resolve("pki")).doesNotExist();
    }

    private void assertRefused(String message, String invitation, String... flags) {
        assertThatThrownBy(() -> second.join(invitation, flags)).hasMessageContaining(message);
    }

    @Test
    void aWrongTokenAndThatOfAWorkerAreRefused() {
        assertRefused("is wrong", first.invite().replaceAll(".{16}$", "0".repeat(16)));
        assertRefused("not one that", first.invite(), "--token=abcdef.0123456789abcdef");
    }

    @Test
    void theTokenIsInAPrivateFileAndNotInTheOutput() throws IOException {
        var printed = first.leme().run("member invite");
        String[] words = printed.out().strip().split(" ", -1);
        Path file = first.data.resolveSibling(words[5]);

        assertThat(words[4]).isEqualTo("--token-file");
        assertThat(printed.out() + printed.err()).doesNotContain(Files.readString(file).strip());
        assertThat(Files.getPosixFilePermissions(file))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        // Only a valid token gets as far as the check of the name.
        assertRefused("is taken", "--join " + words[3], "--token-file=" + file, "--name=leme");
    }

    @Test
    void anExpiredTokenIsRefused() {
        String invitation = first.invite("--ttl 1s");
        // The name that is taken keeps it from joining before then.
        assertEventually(() -> assertRefused("has expired", invitation, "--name=leme"));
    }

    @Test
    void aTokenIsNotSentToAnotherCluster() {
        assertRefused("another CA", first.invite().replaceAll("[0-9a-f]{64}", "0".repeat(64)));
    }

    @Test
    void aNameThatIsTakenIsRefused() {
        assertRefused("the name leme is taken", first.invite(), "--name=leme");
    }

    @Test
    void aDirectoryWithOtherDataIsRefused() throws IOException {
        Files.createDirectories(second.data.resolve("store"));
        assertRefused("holds other data", first.invite());
    }

    @Test
    void aPeerPortThatTheClusterCannotReachIsRefused() {
        assertRefused(
                "can't reach this machine",
                first.invite(),
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.2");
    }

    @Test
    void aWrongClockIsRefused() throws IOException {
        var options =
                new JoinOptions(
                        UpSettings.commandLine(
                                List.of(first.invite().replace("leme up ", "").split(" "))));
        var files = new MachineFiles(new UpDataDirectory(Files.createDirectory(second.data)));
        var join = new Join(options, files, Clock.offset(Clock.systemUTC(), Duration.ofHours(-2)));

        assertThatThrownBy(join::run).hasMessageContaining("the clock says");
    }

    @Test
    void theOnlyMemberAndAnUnknownOneAreNotRemoved() {
        assertThat(first.leme().failure("member remove leme")).contains("only member");
        assertThat(first.leme().failure("member remove other")).contains("the members are leme");
    }

    @Test
    void aUserWithAllPathsIsNoAdministrator() throws Exception {
        String alice = first.leme().output("kubeconfig alice --group paths");
        first.send(
                "POST",
                RBAC + "clusterroles",
                """
                {"metadata":{"name":"paths"},"rules":[{"nonResourceURLs":["*"],"verbs":["*"]}]}
                """);
        first.send(
                "POST",
                RBAC + "clusterrolebindings",
                """
                {"metadata":{"name":"paths"},"subjects":[{"kind":"Group","name":"paths"}],
                 "roleRef":{"kind":"ClusterRole","name":"paths"}}
                """);

        for (String path :
                List.of("invitations", "removals", "kubeconfigs", "ca/replace", "ca/finish")) {
            assertEventually(() ->
                    assertThat(first.sendAs(alice, "POST", "/leme/cluster/" + path, "{}").body())
                            .contains("only a cluster administrator"));
        }
    }

    @Test
    void onlyTheGatewayPutsKeysAndOnlyMembersArePeers() throws Exception {
        Path keys = first.data.resolve("pki");
        // A signing request can ask for any name.
        PkiDirectory signer = UpCertificates.open(keys.resolve(UpKeys.SIGNER));
        signer.identity("kubelet", CertificateProfile.client("system:node:a", "system:nodes"));
        signer.identity("peer", CertificateProfile.client(UpCertificates.PEER_NAME));
        var key = ByteSequence.utf8("key");

        for (String identity : List.of("admin", "operator")) {
            try (LemeClient client = first.store(identity)) {
                assertThat(client.kv().get(key).first()).isEmpty();
                assertThatThrownBy(() -> client.kv().put(key, key))
                        .hasMessageContaining(UpCertificates.GATEWAY_NAME);
            }
        }
        handshake("admin", first.clientPort);
        assertThatThrownBy(() -> handshake("signer/kubelet", first.clientPort))
                .isInstanceOf(IOException.class);
        handshake("peer", first.peerPort);
        for (String identity :
                List.of("admin", "operator", "gateway", "signer/kubelet", "signer/peer")) {
            assertThatThrownBy(() -> handshake(identity, first.peerPort), identity)
                    .isInstanceOf(IOException.class);
        }
    }

    /// With TLS 1.2, in which the server's refusal is part of the handshake.
    private void handshake(String identity, int port) throws Exception {
        Path keys = first.data.resolve("pki");
        var files =
                new IdentityFiles(keys.resolve(identity + ".crt"), keys.resolve(identity + ".key"));
        var factory = ClientTls.trustingAll(Optional.of(files.read())).getSocketFactory();
        try (var socket = (SSLSocket) factory.createSocket("127.0.0.1", port)) {
            socket.setEnabledProtocols(new String[] {"TLSv1.2"});
            socket.startHandshake();
        }
    }
}
