package io.leme.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.launcher.process.KeyFolders;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PkiDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class OwnCertificateTest {
    @TempDir Path folder;

    @Test
    void usersWithAnotherCaWorkBesideMachinesAndTheAdministrator() throws Exception {
        PkiDirectory own = KeyFolders.open(folder.resolve("own"));
        IdentityFiles server =
                own.identity("server", CertificateProfile.server("own", List.of("localhost")));
        IdentityFiles user =
                own.identity("user", CertificateProfile.person("eve", "system:masters"));
        try (var a = new TestMachine(folder.resolve("a"));
                var b = new TestMachine(folder.resolve("b"))) {
            a.found(
                    "--name=a",
                    "--tls-cert-file=" + server.certificate(),
                    "--tls-private-key-file=" + server.key(),
                    "--client-ca-file=" + own.authorityCertificate());

            b.join(a.invite(), "--name=b");

            String kubeconfig = b.kubeconfig().replaceAll(" *tls-server-name.*\n", "");
            kubeconfig = with(kubeconfig, "certificate-authority", own.authorityCertificate());
            kubeconfig =
                    with(
                            with(kubeconfig, "client-certificate", user.certificate()),
                            "client-key",
                            user.key());
            assertThat(b.sendAs(kubeconfig, "GET", "/api/v1/secrets", "").statusCode())
                    .isEqualTo(200);
            assertThat(b.leme().output("kubeconfig bob")).contains("tls-server-name: kubernetes");
        }
    }

    private static String with(String kubeconfig, String field, Path file) throws Exception {
        return kubeconfig.replaceAll(
                field + "-data: .*",
                field + "-data: " + Base64.getEncoder().encodeToString(Files.readAllBytes(file)));
    }
}
