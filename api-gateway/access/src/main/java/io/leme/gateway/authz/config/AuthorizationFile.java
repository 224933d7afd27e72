package io.leme.gateway.authz.config;

import io.leme.common.file.ReloadedFile;
import io.leme.gateway.admission.AdmissionExpressions.ResultType;
import io.leme.gateway.authn.AccessExpression;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.Rule;
import io.leme.gateway.authz.webhook.WebhookAuthorizer;
import io.leme.gateway.cel.AccessExpressions;
import io.leme.gateway.config.AuthorizationMode;
import io.leme.gateway.config.WebhookSettings;
import io.leme.gateway.configfile.ConfigField;
import io.leme.gateway.kubeconfig.WebhookKubeconfig;
import io.leme.gateway.outbound.EgressProxy;
import io.leme.gateway.webhook.ReviewCache;
import io.leme.gateway.webhook.ReviewWebhook;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.format.NameRules;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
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
    private final LongSupplier nanoTime;
    private final Optional<EgressProxy> egress;
    private final AccessExpressions language;
    private final ReloadedFile<AuthorizerChain> current;

    private record Configuration(ConfigField authorizers) {}

    private record Named(ConfigField type, ConfigField name, ConfigField webhook) {}

    private record Webhook(
            ConfigField authorizedTTL,
            ConfigField cacheAuthorizedRequests,
            ConfigField unauthorizedTTL,
            ConfigField cacheUnauthorizedRequests,
            ConfigField timeout,
            ConfigField subjectAccessReviewVersion,
            ConfigField matchConditionSubjectAccessReviewVersion,
            ConfigField failurePolicy,
            ConnectionInfo connectionInfo,
            ConfigField matchConditions) {}

    private record ConnectionInfo(ConfigField type, ConfigField kubeConfigFile) {}

    private record Condition(ConfigField expression) {}

    /// @throws ConfigFileException if the file can't be used
    public AuthorizationFile(
            Path file,
            AuthorizerChain.Watching watching,
            LongSupplier nanoTime,
            Optional<EgressProxy> egress) {
        this.egress = egress;
        this.language = AccessExpressions.ofAccessReview(nanoTime);
        this.watching = watching;
        this.nanoTime = nanoTime;
        this.current = ReloadedFile.of(before -> read(ConfigField.read(file), before), file);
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
        var file =
                top.asKind(
                        Configuration.class,
                        "AuthorizationConfiguration",
                        ConfigField.ACCESS_VERSIONS);
        ConfigField list =
                file.authorizers.notEmpty("at least one authorization mode must be defined");
        List<AuthorizationMode> modes = new ArrayList<>();
        List<Supplier<Authorizer>> webhooks = new ArrayList<>();
        Set<String> names = new LinkedHashSet<>();
        Set<String> types = new HashSet<>();
        for (Named each : list.asList(Named.class)) {
            ConfigField name = each.name;
            if (!name.uniqueText(names).isEmpty()) {
                NameRules.dnsSubdomain(name.text()).forEach(name::invalid);
            }
            var mode = AuthorizationMode.named(each.type.oneOf(AuthorizationMode.names()));
            mode.ifPresent(modes::add);
            if (mode.equals(Optional.of(AuthorizationMode.WEBHOOK))) {
                webhooks.add(webhook(each.webhook.as(Webhook.class)));
            } else if (each.webhook.isPresent()) {
                each.webhook.forbidden("may only be specified when type=Webhook");
            } else {
                each.type.uniqueText(types);
            }
        }
        if (before.isPresent() && !fixed(before.get().modes()).equals(fixed(modes))) {
            list.forbidden("non-webhook authorizer types must not change");
        }
        top.requireValid();
        return AuthorizerChain.of(
                modes, List.copyOf(names), webhooks.stream().map(Supplier::get).toList(), watching);
    }

    private static List<AuthorizationMode> fixed(List<AuthorizationMode> modes) {
        return modes.stream().filter(each -> each != AuthorizationMode.WEBHOOK).sorted().toList();
    }

    /// Checks the fields at once. The result creates the client, when the whole file is valid.
    private Supplier<Authorizer> webhook(Webhook webhook) {
        Duration timeout = webhook.timeout.duration();
        if (timeout.isZero() || timeout.compareTo(ReviewWebhook.MAX_TIMEOUT) > 0) {
            webhook.timeout.invalid("must be > 0s and <= 30s");
        }
        String version = webhook.subjectAccessReviewVersion.oneOf(WebhookSettings.VERSIONS);
        String policy = webhook.failurePolicy.oneOf(List.of("NoOpinion", "Deny"));
        Duration authorized =
                ttl(webhook.authorizedTTL, webhook.cacheAuthorizedRequests, AUTHORIZED_TTL);
        Duration unauthorized =
                ttl(webhook.unauthorizedTTL, webhook.cacheUnauthorizedRequests, UNAUTHORIZED_TTL);
        List<AccessExpression> conditions = conditions(webhook);
        Path kubeconfig = kubeconfig(webhook.connectionInfo);
        return () ->
                new WebhookAuthorizer(
                        new ReviewWebhook(
                                WebhookKubeconfig.read(kubeconfig, egress), version, timeout),
                        new ReviewCache(nanoTime),
                        authorized,
                        unauthorized,
                        conditions,
                        policy.equals("Deny"));
    }

    private static Duration ttl(ConfigField field, ConfigField enabled, Duration standard) {
        Duration given = field.duration();
        if (!enabled.flag(true)) {
            return Duration.ZERO;
        }
        return given.isZero() ? standard : given;
    }

    private List<AccessExpression> conditions(Webhook webhook) {
        Set<String> seen = new HashSet<>();
        List<AccessExpression> conditions = new ArrayList<>();
        for (var each : webhook.matchConditions.atMost(MAX_CONDITIONS).asList(Condition.class)) {
            each.expression.uniqueText(seen);
            conditions.add(language.compile(each.expression, ResultType.BOOLEAN));
        }
        ConfigField version = webhook.matchConditionSubjectAccessReviewVersion;
        if (version.hasText() || !conditions.isEmpty()) {
            version.oneOf(List.of("v1"));
        }
        return conditions;
    }

    private static Path kubeconfig(ConnectionInfo connection) {
        connection.type.oneOf(List.of("KubeConfigFile"));
        ConfigField field = connection.kubeConfigFile;
        Path path = field.file().orElse(Path.of(""));
        if (!path.isAbsolute()) {
            field.invalid("must be an absolute path");
        } else if (!Files.isRegularFile(path)) {
            field.invalid(Files.exists(path) ? "must be a regular file" : "does not exist");
        }
        return path;
    }
}
