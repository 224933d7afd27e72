package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.common.jwt.SigningAlgorithm;
import io.leme.gateway.config.AuthorizationMode;
import io.leme.gateway.config.AuthorizationSettings;
import io.leme.gateway.config.IdentityProviders;
import io.leme.gateway.config.OpenIdSettings;
import io.leme.gateway.config.OpenIdSettings.ClaimMapping;
import io.leme.gateway.config.WebhookSettings;
import io.leme.gateway.outbound.HttpUrl;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Reads the flags for authorizers and identity providers.
final class AccessOptions {

    private static final String MODE = "--authorization-mode";
    private static final String OPEN_ID = "--oidc-.*";
    private static final List<String> ALGORITHMS = SigningAlgorithm.RSA_AND_ECDSA;

    private AccessOptions() {}

    static AuthorizationSettings authorization(CommandLine line) {
        Optional<Path> file =
                file(line, "--authorization-config", "--authorization-(mode|webhook-.*)");
        if (file.isPresent()) {
            return new AuthorizationSettings.ByFile(file.get());
        }
        if (line.list(MODE).isEmpty()) {
            line.problem(MODE + " needs a mode");
        }
        List<AuthorizationMode> modes =
                FlagChecks.each(line, MODE, AuthorizationMode::named, "there is no mode %s");
        Optional<WebhookSettings> webhook =
                webhook(line, "--authorization-webhook-", "authorized-ttl", "unauthorized-ttl");
        FlagChecks.requireTogether(
                line,
                MODE + "=Webhook",
                modes.contains(AuthorizationMode.WEBHOOK),
                "--authorization-webhook-config-file",
                webhook.isPresent());
        return new AuthorizationSettings.ByFlags(modes.stream().distinct().toList(), webhook);
    }

    /// @param ownIssuers issuers of service account tokens, which can't be users' too
    static IdentityProviders providers(CommandLine line, List<String> ownIssuers) {
        return new IdentityProviders(
                openId(line, ownIssuers),
                file(line, "--authentication-config", OPEN_ID),
                webhook(line, "--authentication-token-webhook-", "ttl", "ttl"));
    }

    /// A file that takes the place of the flags that match a pattern.
    private static Optional<Path> file(CommandLine line, String file, String replaced) {
        Optional<Path> path = FlagChecks.file(line, file);
        path.ifPresent(_ -> line.exclude(file, given(line, replaced)));
        return path;
    }

    private static String[] given(CommandLine line, String pattern) {
        return line.given().stream().filter(flag -> flag.matches(pattern)).toArray(String[]::new);
    }

    /// @param prefix of the webhook's flags
    private static Optional<WebhookSettings> webhook(
            CommandLine line, String prefix, String acceptedTtl, String refusedTtl) {
        return FlagChecks.file(line, prefix + "config-file")
                .map(kubeconfig ->
                        new WebhookSettings(
                                kubeconfig,
                                FlagChecks.oneOf(
                                        line, prefix + "version", WebhookSettings.VERSIONS),
                                line.duration(prefix + "cache-" + acceptedTtl),
                                line.duration(prefix + "cache-" + refusedTtl)));
    }

    /// @param ownIssuers issuers of service account tokens, which can't be users' too
    private static Optional<OpenIdSettings> openId(CommandLine line, List<String> ownIssuers) {
        if (given(line, OPEN_ID).length == 0) {
            return Optional.empty();
        }
        String issuer = line.text("--oidc-issuer-url");
        if (issuer.isEmpty() || line.text("--oidc-client-id").isEmpty()) {
            line.problem("--oidc-issuer-url and --oidc-client-id are needed for any --oidc option");
        } else if (!isIssuer(issuer)) {
            line.problem("--oidc-issuer-url: " + issuer + " is not an https URL of an issuer");
        } else if (ownIssuers.contains(issuer)) {
            line.problem("--oidc-issuer-url: " + issuer + " issues service account tokens");
        }
        List<String> algorithms = line.list("--oidc-signing-algs");
        algorithms.stream()
                .filter(each -> !ALGORITHMS.contains(each))
                .forEach(each ->
                        line.problem("--oidc-signing-algs: " + each + " is none of " + ALGORITHMS));
        return Optional.of(
                new OpenIdSettings(
                        issuer,
                        line.text("--oidc-client-id"),
                        FlagChecks.file(line, "--oidc-ca-file"),
                        algorithms,
                        required(line),
                        new ClaimMapping(
                                line.text("--oidc-username-claim"), userPrefix(line, issuer)),
                        new ClaimMapping(
                                line.text("--oidc-groups-claim"),
                                line.text("--oidc-groups-prefix"))));
    }

    private static boolean isIssuer(String text) {
        try {
            return HttpUrl.parse(text).isSecure() && !text.contains("?") && !text.contains("#");
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private static String userPrefix(CommandLine line, String issuer) {
        String given = line.text("--oidc-username-prefix");
        if (given.isEmpty()) {
            return line.text("--oidc-username-claim").equals("email") ? "" : issuer + "#";
        }
        return given.equals("-") ? "" : given;
    }

    private static Map<String, String> required(CommandLine line) {
        Map<String, String> required = new TreeMap<>();
        for (String each : line.list("--oidc-required-claim")) {
            int equals = each.indexOf('=');
            if (equals <= 0) {
                line.problem("--oidc-required-claim: " + each + " is not CLAIM=VALUE");
            } else {
                required.put(each.substring(0, equals), each.substring(equals + 1));
            }
        }
        return required;
    }
}
