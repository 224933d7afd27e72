package io.leme.launcher.flag.access;

import io.leme.gateway.config.AuthorizationMode;
import io.leme.gateway.config.AuthorizationSettings;
import io.leme.gateway.config.IdentityProviders;
import io.leme.gateway.config.WebhookSettings;
import io.leme.launcher.flag.option.FlagChecks;
import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionValues;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The options of `leme gateway` about authorizers and identity providers.
public final class AccessOptions {
    private static final Option MODES =
            new Option(
                    "--authorization-mode",
                    "MODE[,MODE...]",
                    "Node,RBAC",
                    "RBAC, Node, Webhook, AlwaysAllow or AlwaysDeny, asked in the given order.");
    private static final Option WEBHOOK =
            new Option(
                    "--authorization-webhook-config-file",
                    "FILE",
                    "Kubeconfig of the server for the mode Webhook.");
    private static final Option VERSION =
            new Option(
                    "--authorization-webhook-version",
                    "VERSION",
                    "v1beta1",
                    "Version of its SubjectAccessReviews: v1 or v1beta1.");
    private static final Option AUTHORIZED_TTL =
            new Option(
                    "--authorization-webhook-cache-authorized-ttl",
                    "DURATION",
                    "5m",
                    "How long its answers that allow are cached.");
    private static final Option UNAUTHORIZED_TTL =
            new Option(
                    "--authorization-webhook-cache-unauthorized-ttl",
                    "DURATION",
                    "30s",
                    "How long its other answers are cached.");
    private static final Option AUTHORIZATION =
            new Option(
                    "--authorization-config",
                    "FILE",
                    "AuthorizationConfiguration, in place of the other --authorization options.");
    private static final Option AUTHENTICATION =
            new Option(
                    "--authentication-config",
                    "FILE",
                    "AuthenticationConfiguration, in place of the --oidc options.");
    private static final Option TOKEN_WEBHOOK =
            new Option(
                    "--authentication-token-webhook-config-file",
                    "FILE",
                    "Kubeconfig of a server that reviews bearer tokens.");
    private static final Option TOKEN_VERSION =
            new Option(
                    "--authentication-token-webhook-version",
                    "VERSION",
                    "v1beta1",
                    "Version of its TokenReviews: v1 or v1beta1.");
    private static final Option TOKEN_TTL =
            new Option(
                    "--authentication-token-webhook-cache-ttl",
                    "DURATION",
                    "2m",
                    "How long its answers are cached.");

    public static final List<Option> ALL =
            List.of(
                    MODES,
                    WEBHOOK,
                    VERSION,
                    AUTHORIZED_TTL,
                    UNAUTHORIZED_TTL,
                    AUTHORIZATION,
                    AUTHENTICATION,
                    TOKEN_WEBHOOK,
                    TOKEN_VERSION,
                    TOKEN_TTL);

    private AccessOptions() {}

    public static AuthorizationSettings authorization(OptionValues values, FlagChecks checks) {
        Optional<Path> file =
                file(
                        values,
                        checks,
                        AUTHORIZATION,
                        List.of(MODES, WEBHOOK, VERSION, AUTHORIZED_TTL, UNAUTHORIZED_TTL));
        if (file.isPresent()) {
            return new AuthorizationSettings.ByFile(file.get());
        }
        List<AuthorizationMode> modes = modes(values.list(MODES), checks.problems());
        Optional<WebhookSettings> webhook =
                webhook(values, checks, WEBHOOK, VERSION, AUTHORIZED_TTL, UNAUTHORIZED_TTL);
        checks.requireTogether(
                MODES.name() + "=Webhook",
                modes.contains(AuthorizationMode.WEBHOOK),
                WEBHOOK.name(),
                webhook.isPresent());
        return new AuthorizationSettings.ByFlags(modes, webhook);
    }

    /// @param ownIssuers issuers of service account tokens, which can't be users' too
    public static IdentityProviders providers(
            OptionValues values, FlagChecks checks, List<String> ownIssuers) {
        return new IdentityProviders(
                OpenIdOptions.settings(values, checks, ownIssuers),
                file(values, checks, AUTHENTICATION, OpenIdOptions.ALL),
                webhook(values, checks, TOKEN_WEBHOOK, TOKEN_VERSION, TOKEN_TTL, TOKEN_TTL));
    }

    private static List<AuthorizationMode> modes(List<String> names, List<String> problems) {
        if (names.isEmpty()) {
            problems.add(MODES.name() + " needs a mode");
        }
        Set<AuthorizationMode> modes = new LinkedHashSet<>();
        for (String name : names) {
            AuthorizationMode.named(name)
                    .ifPresentOrElse(
                            modes::add,
                            () -> problems.add(MODES.name() + ": there is no mode " + name));
        }
        return List.copyOf(modes);
    }

    /// A file that takes the place of other options.
    private static Optional<Path> file(
            OptionValues values, FlagChecks checks, Option file, List<Option> replaced) {
        Optional<Path> path = checks.file(file.name(), values.path(file));
        for (Option each : replaced) {
            if (path.isPresent() && values.isGiven(each)) {
                checks.problems().add(file.name() + " and " + each.name() + " exclude each other");
            }
        }
        return path;
    }

    private static Optional<WebhookSettings> webhook(
            OptionValues values,
            FlagChecks checks,
            Option file,
            Option version,
            Option acceptedTtl,
            Option refusedTtl) {
        Optional<Path> kubeconfig = checks.file(file.name(), values.path(file));
        if (kubeconfig.isEmpty()) {
            return Optional.empty();
        }
        String named = values.text(version);
        if (!WebhookSettings.VERSIONS.contains(named)) {
            checks.problems().add(version.name() + ": " + named + " is neither v1 nor v1beta1");
        }
        Duration accepted = values.duration(acceptedTtl);
        Duration refused = refusedTtl.equals(acceptedTtl) ? accepted : values.duration(refusedTtl);
        return Optional.of(new WebhookSettings(kubeconfig.get(), named, accepted, refused));
    }
}
