package io.leme.launcher.terminal.console;

import io.leme.common.cli.CommandLine;
import io.leme.common.pem.PemFile;
import io.leme.common.x509.ParsedCertificate;
import io.leme.launcher.terminal.text.Terminal;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Optional;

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

    private PemFile file(String flag) throws IOException {
        return new PemFile(terminal.directory().resolve(value(flag).orElseThrow()));
    }

    private Optional<String> value(String flag) {
        return line.orVariable(flag, "ETCDCTL_", terminal.environment());
    }
}
