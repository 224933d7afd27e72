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
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Reads the flags for authorizers and identity providers.
final class AccessOptions {

    private static final List<String> ALGORITHMS = SigningAlgorithm.RSA_AND_ECDSA;

    private AccessOptions() {}

    static AuthorizationSettings authorization(CommandLine line) {
        Optional<Path> file =
                file(
                        line,
                        "--authorization-config",
                        List.of(
                                "--authorization-mode",
                                "--authorization-webhook-config-file",
                                "--authorization-webhook-version",
                                "--authorization-webhook-cache-authorized-ttl",
                                "--authorization-webhook-cache-unauthorized-ttl"));
        if (file.isPresent()) {
            return new AuthorizationSettings.ByFile(file.get());
        }
        List<AuthorizationMode> modes = modes(line.list("--authorization-mode"), line);
        Optional<WebhookSettings> webhook =
                webhook(
                        line,
                        "--authorization-webhook-config-file",
                        "--authorization-webhook-version",
                        "--authorization-webhook-cache-authorized-ttl",
                        "--authorization-webhook-cache-unauthorized-ttl");
        FlagChecks.requireTogether(
                line,
                "--authorization-mode=Webhook",
                modes.contains(AuthorizationMode.WEBHOOK),
                "--authorization-webhook-config-file",
                webhook.isPresent());
        return new AuthorizationSettings.ByFlags(modes, webhook);
    }

    /// @param ownIssuers issuers of service account tokens, which can't be users' too
    static IdentityProviders providers(CommandLine line, List<String> ownIssuers) {
        return new IdentityProviders(
                openId(line, ownIssuers),
                file(line, "--authentication-config", openIdFlags(line)),
                webhook(
                        line,
                        "--authentication-token-webhook-config-file",
                        "--authentication-token-webhook-version",
                        "--authentication-token-webhook-cache-ttl",
                        "--authentication-token-webhook-cache-ttl"));
    }

    private static List<AuthorizationMode> modes(List<String> names, CommandLine line) {
        if (names.isEmpty()) {
            line.problem("--authorization-mode needs a mode");
        }
        Set<AuthorizationMode> modes = new LinkedHashSet<>();
        for (String name : names) {
            AuthorizationMode.named(name)
                    .ifPresentOrElse(
                            modes::add,
                            () -> line.problem("--authorization-mode: there is no mode " + name));
        }
        return List.copyOf(modes);
    }

    /// A file that takes the place of other options.
    private static Optional<Path> file(CommandLine line, String file, List<String> replaced) {
        Optional<Path> path = FlagChecks.file(line, file);
        path.ifPresent(_ -> replaced.forEach(each -> line.exclude(file, each)));
        return path;
    }

    private static Optional<WebhookSettings> webhook(
            CommandLine line, String file, String version, String acceptedTtl, String refusedTtl) {
        Optional<Path> kubeconfig = FlagChecks.file(line, file);
        if (kubeconfig.isEmpty()) {
            return Optional.empty();
        }
        String named = line.text(version);
        if (!WebhookSettings.VERSIONS.contains(named)) {
            line.problem(version + ": " + named + " is neither v1 nor v1beta1");
        }
        Duration accepted = line.duration(acceptedTtl);
        Duration refused = refusedTtl.equals(acceptedTtl) ? accepted : line.duration(refusedTtl);
        return Optional.of(new WebhookSettings(kubeconfig.get(), named, accepted, refused));
    }

    /// @param ownIssuers issuers of service account tokens, which can't be users' too
    private static Optional<OpenIdSettings> openId(CommandLine line, List<String> ownIssuers) {
        if (openIdFlags(line).isEmpty()) {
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

    private static List<String> openIdFlags(CommandLine line) {
        return line.given().stream().filter(flag -> flag.startsWith("--oidc-")).toList();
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
