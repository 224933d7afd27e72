package io.leme.launcher.terminal.console;

import io.leme.common.cli.CommandLine;
import io.leme.common.pem.PemFile;
import io.leme.common.tls.Identity;
import io.leme.common.x509.ParsedCertificate;
import io.leme.launcher.terminal.text.Terminal;
import io.leme.machinery.pki.ClientTls;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/// What the console needs of the flags of a connection, once a client has accepted them.
record StoreLogin(CommandLine line, Terminal terminal) {
    /// The name by which the store knows the caller; empty without credentials.
    String user() throws IOException, GeneralSecurityException {
        Optional<String> given = value("--user");
        if (given.isPresent()) {
            return value("--password").isPresent() ? given.get() : given.get().split(":", 2)[0];
        }
        return value("--cert").isPresent()
                ? ParsedCertificate.subjectOf(file("--cert").certificates().getFirst()).commonName()
                : "";
    }

    /// Empty without files for TLS.
    Optional<SSLContext> tls() throws IOException, GeneralSecurityException {
        List<X509Certificate> trusted =
                value("--cacert").isPresent() ? file("--cacert").certificates() : List.of();
        Optional<Identity> own =
                value("--cert").isPresent()
                        ? Optional.of(
                                new Identity(
                                        file("--cert").certificates(), file("--key").privateKey()))
                        : Optional.empty();
        return trusted.isEmpty() && own.isEmpty()
                ? Optional.empty()
                : Optional.of(ClientTls.trusting(trusted, own));
    }

    private PemFile file(String flag) throws IOException {
        return new PemFile(terminal.directory().resolve(value(flag).orElseThrow()));
    }

    private Optional<String> value(String flag) {
        return line.orVariable(flag, "ETCDCTL_", terminal.environment());
    }
}
