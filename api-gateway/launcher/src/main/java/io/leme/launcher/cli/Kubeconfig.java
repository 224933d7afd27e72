package io.leme.launcher.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.leme.common.file.DurableFiles;
import io.leme.common.tls.Identity;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PemFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;

/// The kubeconfig of `kubectl` and other clients. Certificates and key are embedded, so the file
/// can be moved, and has to be protected like the key.
///
/// @param serverName for which the server is asked in place of its host
record Kubeconfig(String server, Optional<String> serverName, Path authority) {
    /// Writes the administrator's file if its content has changed.
    ///
    /// @param token identifies the user instead of the certificate
    void writeTo(Path file, IdentityFiles admin, Optional<String> token) throws IOException {
        String credentials =
                token.isPresent()
                        ? "token: " + token.get()
                        : certified(pem(admin.certificate()), pem(admin.key()));
        String text = text(UpCertificates.ADMIN_NAME, credentials);
        if (!Files.exists(file) || !Files.readString(file).equals(text)) {
            DurableFiles.writeSecret(file, text);
        }
    }

    /// The text for another user than the administrator.
    String ofUser(String name, Identity user) throws IOException {
        return text(
                "'" + name.replace("'", "''") + "'",
                certified(PemFiles.text(user.certificate()), PemFiles.text(user.key())));
    }

    private String text(String name, String credentials) throws IOException {
        return """
        apiVersion: v1
        kind: Config
        current-context: leme
        clusters:
        - name: leme
          cluster:
            server: %s
            certificate-authority-data: %s
        users:
        - name: %s
          user:
        %s
        contexts:
        - name: leme
          context:
            cluster: leme
            user: %s
        """
                .formatted(
                        server + serverName.map("\n    tls-server-name: "::concat).orElse(""),
                        base64(pem(authority)),
                        name,
                        credentials.indent(4).stripTrailing(),
                        name);
    }

    private static String pem(Path file) throws IOException {
        return Files.readString(file, ISO_8859_1);
    }

    private static String certified(String certificate, String key) {
        return "client-certificate-data: %s\nclient-key-data: %s"
                .formatted(base64(certificate), base64(key));
    }

    private static String base64(String pem) {
        return Base64.getEncoder().encodeToString(pem.getBytes(ISO_8859_1));
    }
}
