package io.leme.launcher.flag.access;

import io.leme.common.jwt.SigningAlgorithm;
import io.leme.gateway.config.OpenIdSettings;
import io.leme.gateway.config.OpenIdSettings.ClaimMapping;
import io.leme.gateway.outbound.HttpUrl;
import io.leme.launcher.flag.option.FlagChecks;
import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionValues;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The options of `leme gateway` about users of OpenID Connect.
public final class OpenIdOptions {
    private static final List<String> ALGORITHMS = SigningAlgorithm.RSA_AND_ECDSA;
    private static final Option ISSUER =
            new Option(
                    "--oidc-issuer-url",
                    "URL",
                    "OpenID Connect issuer whose ID tokens are accepted; https only.");
    private static final Option CLIENT =
            new Option("--oidc-client-id", "ID", "Audience of the ID tokens.");
    private static final Option AUTHORITY =
            new Option(
                    "--oidc-ca-file",
                    "FILE",
                    "Authority that signs the issuer's certificate (default: the platform's).");
    private static final Option USER_CLAIM =
            new Option("--oidc-username-claim", "CLAIM", "sub", "Claim with the user's name.");
    private static final Option USER_PREFIX =
            new Option(
                    "--oidc-username-prefix",
                    "TEXT",
                    "Put before user names; - is none (default: the issuer and #, but none for the"
                            + " claim email).");
    private static final Option GROUPS_CLAIM =
            new Option("--oidc-groups-claim", "CLAIM", "Claim with the user's groups.");
    private static final Option GROUPS_PREFIX =
            new Option("--oidc-groups-prefix", "TEXT", "Put before groups.");
    private static final Option REQUIRED =
            new Option(
                    "--oidc-required-claim",
                    "CLAIM=VALUE[,...]",
                    "Claims that ID tokens must have. May be repeated.");
    private static final Option SIGNING =
            new Option(
                    "--oidc-signing-algs",
                    "NAME[,NAME...]",
                    "RS256",
                    "Algorithms with which ID tokens may be signed.");

    public static final List<Option> ALL =
            List.of(
                    ISSUER,
                    CLIENT,
                    AUTHORITY,
                    USER_CLAIM,
                    USER_PREFIX,
                    GROUPS_CLAIM,
                    GROUPS_PREFIX,
                    REQUIRED,
                    SIGNING);

    private OpenIdOptions() {}

    /// @param ownIssuers issuers of service account tokens, which can't be users' too
    static Optional<OpenIdSettings> settings(
            OptionValues values, FlagChecks checks, List<String> ownIssuers) {
        if (ALL.stream().noneMatch(values::isGiven)) {
            return Optional.empty();
        }
        String issuer = values.text(ISSUER);
        List<String> problems = checks.problems();
        if (issuer.isEmpty() || values.text(CLIENT).isEmpty()) {
            problems.add("--oidc-issuer-url and --oidc-client-id are needed for any --oidc option");
        } else if (!isIssuer(issuer)) {
            problems.add(ISSUER.name() + ": " + issuer + " is not an https URL of an issuer");
        } else if (ownIssuers.contains(issuer)) {
            problems.add(ISSUER.name() + ": " + issuer + " issues service account tokens");
        }
        List<String> algorithms = values.list(SIGNING);
        algorithms.stream()
                .filter(each -> !ALGORITHMS.contains(each))
                .forEach(each ->
                        problems.add(SIGNING.name() + ": " + each + " is none of " + ALGORITHMS));
        return Optional.of(
                new OpenIdSettings(
                        issuer,
                        values.text(CLIENT),
                        checks.file(AUTHORITY.name(), values.path(AUTHORITY)),
                        algorithms,
                        required(values, problems),
                        new ClaimMapping(values.text(USER_CLAIM), userPrefix(values, issuer)),
                        new ClaimMapping(values.text(GROUPS_CLAIM), values.text(GROUPS_PREFIX))));
    }

    private static boolean isIssuer(String text) {
        try {
            return HttpUrl.parse(text).isSecure() && !text.contains("?") && !text.contains("#");
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private static String userPrefix(OptionValues values, String issuer) {
        String given = values.text(USER_PREFIX);
        if (given.isEmpty()) {
            return values.text(USER_CLAIM).equals("email") ? "" : issuer + "#";
        }
        return given.equals("-") ? "" : given;
    }

    private static Map<String, String> required(OptionValues values, List<String> problems) {
        Map<String, String> required = new TreeMap<>();
        for (String each : values.list(REQUIRED)) {
            int equals = each.indexOf('=');
            if (equals <= 0) {
                problems.add(REQUIRED.name() + ": " + each + " is not CLAIM=VALUE");
            } else {
                required.put(each.substring(0, equals), each.substring(equals + 1));
            }
        }
        return required;
    }
}
