package io.leme.store.server;

import io.leme.common.jwt.SigningAlgorithm;
import io.leme.store.auth.JwtKeys;
import io.leme.store.auth.JwtTokenProvider;
import io.leme.store.config.AuthTokenSettings;
import io.leme.store.config.InvalidSettingsException;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/// Creates the provider of signed tokens from the settings of the member.
final class JwtTokenProviderFactory {
    private JwtTokenProviderFactory() {}

    /// Returns empty for simple tokens, which members keep.
    static Optional<JwtTokenProvider> signed(AuthTokenSettings settings) {
        return switch (settings) {
            case AuthTokenSettings.Simple() -> Optional.empty();
            case AuthTokenSettings.None() ->
                    Optional.of(
                            new JwtTokenProvider(
                                    JwtKeys.none(), Duration.ZERO, InstantSource.system()));
            case AuthTokenSettings.Signed signed -> Optional.of(open(signed));
        };
    }

    private static JwtTokenProvider open(AuthTokenSettings.Signed settings) {
        SigningAlgorithm method =
                SigningAlgorithm.named(settings.method())
                        .orElseThrow(() ->
                                problem("sign-method " + settings.method() + " is not known"));
        try {
            JwtKeys keys = JwtKeys.read(method, settings.publicKey(), settings.privateKey());
            return new JwtTokenProvider(keys, settings.ttl(), InstantSource.system());
        } catch (IOException unusable) {
            throw problem(String.valueOf(unusable.getMessage()));
        }
    }

    private static InvalidSettingsException problem(String what) {
        return new InvalidSettingsException("--auth-token: " + what);
    }
}
