package io.leme.store.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/// The kind of token that a login returns (etcd: `--auth-token`).
public sealed interface AuthTokenSettings {
    /// No tokens: users are known by their certificates only.
    record None() implements AuthTokenSettings {}

    /// A random text that every member keeps.
    record Simple() implements AuthTokenSettings {}

    /// A JSON web token, which is verified by its signature.
    ///
    /// @param method the name of the signature algorithm in JSON web tokens, such as RS256
    record Signed(Optional<Path> publicKey, Optional<Path> privateKey, String method, Duration ttl)
            implements AuthTokenSettings {}
}
