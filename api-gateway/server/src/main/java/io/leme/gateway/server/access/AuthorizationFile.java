package io.leme.gateway.server.access;

import io.leme.gateway.admission.AdmissionExpressions.ResultType;
import io.leme.gateway.authn.AccessExpression;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.Rule;
import io.leme.gateway.authz.webhook.WebhookAuthorizer;
import io.leme.gateway.cel.AccessExpressions;
import io.leme.gateway.config.access.AuthorizationMode;
import io.leme.gateway.config.access.WebhookSettings;
import io.leme.gateway.webhook.ReviewCache;
import io.leme.gateway.webhook.ReviewWebhook;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.format.NameRules;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Authorizes as an AuthorizationConfiguration says (`--authorization-config`).
public final class AuthorizationFile implements Authorizer {
    private static final int MAX_CONDITIONS = 64;
    private static final Duration AUTHORIZED_TTL = Duration.ofMinutes(5);
    private static final Duration UNAUTHORIZED_TTL = Duration.ofSeconds(30);

    private final AuthorizerChain.Watching watching;
    private final InstantSource clock;
    private final AccessExpressions language;
    private final ReloadedFile<AuthorizerChain> current;

    /// @throws AccessFileException if the file can't be used
    public AuthorizationFile(
            Path file,
            AuthorizerChain.Watching watching,
            InstantSource clock,
            LongSupplier nanoTime) {
        this.language = AccessExpressions.ofAccessReview(nanoTime);
        this.watching = watching;
        this.clock = clock;
        this.current = new ReloadedFile<>(file, this::read);
    }

    /// The modes in their order. Only webhooks are added and removed later.
    public List<AuthorizationMode> modes() {
        return current.get().modes();
    }

    /// Applies the file if it has changed and is valid. That empties the caches of webhooks.
    public void reload() {
        current.reload();
    }

    @Override
    public Decision decide(User user, Action action) {
        return current.get().authorizer().decide(user, action);
    }

    @Override
    public List<Rule> rules(User user, String namespace) {
        return current.get().authorizer().rules(user, namespace);
    }

    @Override
    public List<String> rulesErrors(User user) {
        return current.get().authorizer().rulesErrors(user);
    }

    private AuthorizerChain read(ConfigField top, Optional<AuthorizerChain> before) {
        top.only("apiVersion", "kind", "authorizers").requireKind("AuthorizationConfiguration");
        ConfigField list = top.at("authorizers");
        List<AuthorizationMode> modes = new ArrayList<>();
        List<Supplier<Authorizer>> webhooks = new ArrayList<>();
        Set<String> names = new HashSet<>();
        Set<String> types = new HashSet<>();
        for (ConfigField each : list.elements()) {
            ConfigField name = each.only("type", "name", "webhook").at("name");
            if (!name.uniqueText(names).isEmpty()) {
                NameRules.dnsSubdomain(name.text()).forEach(name::invalid);
            }
            var mode = AuthorizationMode.named(each.at("type").oneOf(AuthorizationMode.names()));
            mode.ifPresent(modes::add);
            if (mode.equals(Optional.of(AuthorizationMode.WEBHOOK))) {
                webhooks.add(webhook(each.at("webhook")));
            } else if (each.at("webhook").isPresent()) {
                each.at("webhook").forbidden("may only be specified when type=Webhook");
            } else {
                each.at("type").uniqueText(types);
            }
        }
        if (list.value().isEmpty()) {
            list.required("at least one authorization mode must be defined");
        }
        if (before.isPresent() && !fixed(before.get().modes()).equals(fixed(modes))) {
            list.forbidden("non-webhook authorizer types must not change");
        }
        top.requireValid();
        return AuthorizerChain.of(
                modes,
                list.elements().stream().map(each -> each.at("name").text()).toList(),
                webhooks.stream().map(Supplier::get).toList(),
                watching);
    }

    private static List<AuthorizationMode> fixed(List<AuthorizationMode> modes) {
        return modes.stream().filter(each -> each != AuthorizationMode.WEBHOOK).sorted().toList();
    }

    /// Checks the fields at once. The result creates the client, when the whole file is valid.
    private Supplier<Authorizer> webhook(ConfigField webhook) {
        webhook.only(
                "authorizedTTL",
                "cacheAuthorizedRequests",
                "unauthorizedTTL",
                "cacheUnauthorizedRequests",
                "timeout",
                "subjectAccessReviewVersion",
                "matchConditionSubjectAccessReviewVersion",
                "failurePolicy",
                "connectionInfo",
                "matchConditions");
        Duration timeout = webhook.at("timeout").duration();
        if (timeout.isZero() || timeout.compareTo(ReviewWebhook.MAX_TIMEOUT) > 0) {
            webhook.at("timeout").invalid("must be > 0s and <= 30s");
        }
        String version = webhook.at("subjectAccessReviewVersion").oneOf(WebhookSettings.VERSIONS);
        String policy = webhook.at("failurePolicy").oneOf(List.of("NoOpinion", "Deny"));
        Duration authorized =
                ttl(webhook, "authorizedTTL", "cacheAuthorizedRequests", AUTHORIZED_TTL);
        Duration unauthorized =
                ttl(webhook, "unauthorizedTTL", "cacheUnauthorizedRequests", UNAUTHORIZED_TTL);
        List<AccessExpression> conditions = conditions(webhook);
        Path kubeconfig = kubeconfig(webhook.at("connectionInfo"));
        return () ->
                new WebhookAuthorizer(
                        new ReviewWebhook(WebhookKubeconfig.read(kubeconfig), version, timeout),
                        new ReviewCache(clock),
                        authorized,
                        unauthorized,
                        conditions,
                        policy.equals("Deny"));
    }

    private static Duration ttl(
            ConfigField webhook, String field, String switchField, Duration standard) {
        Duration given = webhook.at(field).duration();
        if (!webhook.at(switchField).flag(true)) {
            return Duration.ZERO;
        }
        return given.isZero() ? standard : given;
    }

    private List<AccessExpression> conditions(ConfigField webhook) {
        Set<String> seen = new HashSet<>();
        List<AccessExpression> conditions = new ArrayList<>();
        for (ConfigField each : webhook.at("matchConditions").elements(MAX_CONDITIONS)) {
            ConfigField expression = each.only("expression").at("expression");
            expression.uniqueText(seen);
            conditions.add(expression.expression(language, ResultType.BOOLEAN));
        }
        ConfigField version = webhook.at("matchConditionSubjectAccessReviewVersion");
        if (version.hasText() || !conditions.isEmpty()) {
            version.oneOf(List.of("v1"));
        }
        return conditions;
    }

    private static Path kubeconfig(ConfigField connection) {
        connection.only("type", "kubeConfigFile").at("type").oneOf(List.of("KubeConfigFile"));
        ConfigField field = connection.at("kubeConfigFile");
        if (field.text().contains("\0") || !Path.of(field.text()).isAbsolute()) {
            field.invalid("must be an absolute path");
            return Path.of("");
        }
        Path path = Path.of(field.text());
        if (!Files.isRegularFile(path)) {
            field.invalid(Files.exists(path) ? "must be a regular file" : "does not exist");
        }
        return path;
    }
}
