package io.leme.gateway.config;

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
}
