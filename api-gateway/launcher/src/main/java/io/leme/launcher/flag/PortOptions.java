package io.leme.launcher.flag;

import io.leme.launcher.flag.option.FlagChecks;
import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionValues;
import io.leme.machinery.pki.IdentityFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The options of `leme gateway` about its port and certificates.
final class PortOptions {
    private static final String LOOPBACK = "127.0.0.1";
    private static final Option PORT =
            new Option("--secure-port", "PORT", "6443", "Port to listen on.").orNamed("--port");
    private static final Option HOST =
            new Option(
                            "--bind-address",
                            "IP",
                            "Address to listen on; 0.0.0.0 for all (default: "
                                    + LOOPBACK
                                    + ", but all if --advertise-address is that of another"
                                    + " interface).")
                    .orNamed("--listen");
    private static final Option CERTIFICATE =
            new Option(
                    "--tls-cert-file",
                    "FILE",
                    "The server's certificate (default: that of --cert-dir, or made in"
                            + " --data-dir).");
    private static final Option KEY =
            new Option("--tls-private-key-file", "FILE", "Key of --tls-cert-file.");
    private static final Option DIRECTORY =
            new Option(
                    "--cert-dir",
                    "DIR",
                    "Holds apiserver.crt and apiserver.key, or gets them. Not used with"
                            + " --tls-cert-file.");
    private static final Option CLIENT_AUTHORITY =
            new Option(
                    "--client-ca-file",
                    "FILE",
                    "Authority that signs callers' certificates (default: that of --data-dir).");

    static final List<Option> ALL =
            List.of(PORT, HOST, CERTIFICATE, KEY, DIRECTORY, CLIENT_AUTHORITY);

    private PortOptions() {}

    static int port(OptionValues values, FlagChecks checks) {
        return checks.port(values.nameOf(PORT), values.number(PORT));
    }

    /// @param advertised address that others are told
    static String host(OptionValues values, Optional<String> advertised) {
        String given = values.text(HOST);
        if (!given.isEmpty()) {
            return given;
        }
        return advertised
                .filter(address -> !address.startsWith("127.") && !address.equals("::1"))
                .map(address -> address.contains(":") ? "::" : "0.0.0.0")
                .orElse(LOOPBACK);
    }

    /// The configured certificate, else the one in `--cert-dir`.
    static Optional<IdentityFiles> identity(OptionValues values, FlagChecks checks) {
        return checks.keyPair(values, CERTIFICATE, KEY)
                .or(() -> directory(values).flatMap(CertificateDirectory::configured));
    }

    static Optional<CertificateDirectory> directory(OptionValues values) {
        return values.path(DIRECTORY)
                .map(path -> new CertificateDirectory(path.toAbsolutePath().normalize()));
    }

    static Optional<Path> clientAuthority(OptionValues values, FlagChecks checks) {
        return checks.file(CLIENT_AUTHORITY.name(), values.path(CLIENT_AUTHORITY));
    }
}
