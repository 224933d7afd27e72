package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.gateway.config.ApiSettings.TokenNames;
import io.leme.gateway.config.TokenKeyFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads the flags for service account tokens.
final class TokenOptions {

    static final String VERIFYING = "--service-account-key-file";
    private static final String SIGNING = "--service-account-signing-key-file";

    private TokenOptions() {}

    static TokenNames names(CommandLine line) {
        String keysUri = line.text("--service-account-jwks-uri");
        if (!keysUri.isEmpty() && !keysUri.startsWith("https://")) {
            line.problem("--service-account-jwks-uri: " + keysUri + " is not an https URL");
        }
        Optional<Duration> maxLifetime = maxLifetime(line);
        boolean limited =
                maxLifetime.isPresent()
                        && !line.isGiven("--service-account-extend-token-expiration");
        if (limited) {
            line.warn(
                    "--service-account-max-token-expiration also limits the tokens that are"
                            + " mounted into pods. To extend them to a year, as"
                            + " kube-apiserver does, add"
                            + " --service-account-extend-token-expiration");
        }
        return new TokenNames(
                line.list("--service-account-issuer"),
                line.list("--api-audiences"),
                line.optional("--service-account-jwks-uri"),
                maxLifetime,
                line.isOn("--service-account-extend-token-expiration") && !limited,
                line.isOn("--service-account-lookup"));
    }

    private static Optional<Duration> maxLifetime(CommandLine line) {
        Duration limit = line.duration("--service-account-max-token-expiration");
        if (limit.isZero()) {
            return Optional.empty();
        }
        if (limit.toHours() < 1 || limit.toSeconds() > 1L << Integer.SIZE) {
            line.problem(
                    "--service-account-max-token-expiration must be between 1 hour and 2^32"
                            + " seconds");
        }
        return Optional.of(limit);
    }

    static Optional<TokenKeyFiles> keys(CommandLine line) {
        Optional<Path> signing = FlagChecks.file(line, SIGNING);
        List<Path> verifying = new ArrayList<>();
        for (String file : line.list(VERIFYING)) {
            FlagChecks.file(line, VERIFYING, Optional.of(Path.of(file))).ifPresent(verifying::add);
        }
        FlagChecks.requireTogether(
                line, SIGNING, signing.isPresent(), VERIFYING, !verifying.isEmpty());
        return signing.map(key -> new TokenKeyFiles(key, verifying));
    }
}
