package io.leme.gateway.config;

import io.leme.machinery.pki.IdentityFiles;
import java.nio.file.Path;
import java.util.List;

/// The keys of service account tokens, PEM.
///
/// @param signing private key of new tokens
/// @param verifying files with public keys, private keys or certificates; tokens that one of them
///   verifies are accepted
public record TokenKeyFiles(Path signing, List<Path> verifying) {
    public TokenKeyFiles {
        verifying = List.copyOf(verifying);
    }

    /// The key of a certificate, which verifies what it signs.
    public static TokenKeyFiles of(IdentityFiles pair) {
        return new TokenKeyFiles(pair.key(), List.of(pair.certificate()));
    }
}
