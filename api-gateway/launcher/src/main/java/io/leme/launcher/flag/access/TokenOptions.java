package io.leme.launcher.flag.access;

import io.leme.gateway.config.ApiSettings.TokenNames;
import io.leme.gateway.config.TokenKeyFiles;
import io.leme.launcher.flag.option.FlagChecks;
import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionValues;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The options of `leme gateway` about service account tokens.
public final class TokenOptions {
    private static final Option ISSUER =
            new Option(
                    "--service-account-issuer",
                    "NAME",
                    "Issuer of service account tokens (default:"
                            + " https://kubernetes.default.svc.cluster.local). If repeated, the"
                            + " first is for new tokens, and those of the others stay valid.");
    private static final Option SIGNING_KEY =
            new Option(
                    "--service-account-signing-key-file",
                    "FILE",
                    "Private key of new tokens (default: made in --data-dir).");
    private static final Option KEYS =
            new Option(
                    "--service-account-key-file",
                    "FILE",
                    "Public or private keys, or certificates, to verify tokens. May be repeated.");
    private static final Option AUDIENCES =
            new Option(
                    "--api-audiences",
                    "NAME[,NAME...]",
                    "Audiences of tokens for this API (default: the issuers).");

    private static final Option KEYS_URI =
            new Option(
                    "--service-account-jwks-uri",
                    "URL",
                    "Where others get the public keys of the issuer (default: from the gateway).");
    private static final Option MAX_LIFETIME =
            new Option(
                    "--service-account-max-token-expiration",
                    "DURATION",
                    "0s",
                    "Longest lifetime of new tokens, at least 1h; 0s is no limit.");
    private static final Option EXTEND =
            Option.ofSwitch(
                    "--service-account-extend-token-expiration",
                    "true",
                    "Whether the tokens mounted into pods stay valid for a year, for"
                            + " programs that read them only once.");
    private static final Option LOOKUP =
            Option.ofSwitch(
                    "--service-account-lookup",
                    "true",
                    "Whether a token of a secret is valid only while that secret contains it.");
    private static final Option BOOTSTRAP =
            Option.ofSwitch(
                    "--enable-bootstrap-token-auth",
                    "false",
                    "Whether nodes may join by bootstrap tokens in secrets of kube-system.");

    public static final List<Option> ALL =
            List.of(
                    ISSUER,
                    KEYS_URI,
                    SIGNING_KEY,
                    KEYS,
                    AUDIENCES,
                    MAX_LIFETIME,
                    EXTEND,
                    LOOKUP,
                    BOOTSTRAP);

    private TokenOptions() {}

    public static TokenNames names(
            OptionValues values, List<String> problems, List<String> notices) {
        String keysUri = values.text(KEYS_URI);
        if (!keysUri.isEmpty() && !keysUri.startsWith("https://")) {
            problems.add(KEYS_URI.name() + ": " + keysUri + " is not an https URL");
        }
        Optional<Duration> maxLifetime = maxLifetime(values, problems);
        boolean limited = maxLifetime.isPresent() && !values.isGiven(EXTEND);
        if (limited) {
            notices.add(
                    MAX_LIFETIME.name()
                            + " also limits the tokens that are mounted into pods. To"
                            + " extend them to a year, as kube-apiserver does, add "
                            + EXTEND.name());
        }
        return new TokenNames(
                values.list(ISSUER),
                values.list(AUDIENCES),
                Optional.of(keysUri).filter(uri -> !uri.isEmpty()),
                maxLifetime,
                values.isOn(EXTEND) && !limited,
                values.isOn(LOOKUP));
    }

    private static Optional<Duration> maxLifetime(OptionValues values, List<String> problems) {
        Duration limit = values.duration(MAX_LIFETIME);
        if (limit.isZero()) {
            return Optional.empty();
        }
        if (limit.toHours() < 1 || limit.toSeconds() > 1L << Integer.SIZE) {
            problems.add(MAX_LIFETIME.name() + " must be between 1 hour and 2^32 seconds");
        }
        return Optional.of(limit);
    }

    public static boolean bootstrap(OptionValues values) {
        return values.isOn(BOOTSTRAP);
    }

    public static Optional<TokenKeyFiles> keys(OptionValues values, FlagChecks checks) {
        Optional<Path> signing = checks.file(SIGNING_KEY.name(), values.path(SIGNING_KEY));
        List<Path> verifying =
                values.list(KEYS).stream()
                        .map(file -> checks.file(KEYS.name(), Optional.of(Path.of(file))))
                        .flatMap(Optional::stream)
                        .toList();
        checks.requireTogether(
                SIGNING_KEY.name(), signing.isPresent(), KEYS.name(), !verifying.isEmpty());
        return signing.map(key -> new TokenKeyFiles(key, verifying));
    }
}
