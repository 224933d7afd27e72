package io.leme.launcher.cli;

import io.leme.machinery.pki.AtomicFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;

/// The bearer token that authenticates the administrator of an in-memory server.
///
/// Other servers use a client certificate. All client libraries support only those with RSA keys,
/// and to generate one takes a third of the start.
record AdminToken(String value) {
    private static final int BYTES = 16;

    static AdminToken create() {
        byte[] secret = new byte[BYTES];
        new SecureRandom().nextBytes(secret);
        return new AdminToken(HexFormat.of().formatHex(secret));
    }

    /// Writes a token file with this token and those of another file.
    void writeTo(Path file, Optional<Path> others) throws IOException {
        String given = others.isPresent() ? Files.readString(others.get()) + "\n" : "";
        AtomicFiles.writeSecret(
                file,
                given
                        + "%s,%s,admin,\"%s\"\n"
                                .formatted(
                                        value, UpCertificates.ADMIN_NAME, UpCertificates.MASTERS));
    }
}
