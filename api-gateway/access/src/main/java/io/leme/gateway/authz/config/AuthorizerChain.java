package io.leme.gateway.authz.config;

import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.BuiltInRules;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.PrivilegedGroupAuthorizer;
import io.leme.gateway.authz.Rule;
import io.leme.gateway.authz.webhook.WebhookAuthorizer;
import io.leme.gateway.config.AuthorizationMode;
import io.leme.gateway.config.AuthorizationSettings;
import io.leme.gateway.config.WebhookSettings;
import io.leme.gateway.kubeconfig.WebhookKubeconfig;
import io.leme.gateway.outbound.EgressProxy;
import io.leme.gateway.webhook.ReviewCache;
import io.leme.machinery.meta.User;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongSupplier;

/// The configured authorizers, combined with the built-in ones.
///
/// @param modes in the order in which they are asked
public record AuthorizerChain(List<AuthorizationMode> modes, Authorizer authorizer) {
    /// The authorizers that watch objects, and so outlast a change of the configuration.
    public record Watching(Authorizer roles, Authorizer nodes) {}

    public AuthorizerChain {
        modes = List.copyOf(modes);
    }

    /// @throws ConfigFileException if the kubeconfig of the webhook can't be used
    public static AuthorizerChain of(
            AuthorizationSettings.ByFlags flags,
            Watching watching,
            LongSupplier nanoTime,
            Optional<EgressProxy> egress) {
        List<String> names =
                flags.modes().stream()
                        .map(mode ->
                                mode == AuthorizationMode.WEBHOOK
                                        ? "default"
                                        : mode.name().toLowerCase(Locale.ROOT))
                        .toList();
        return of(
                flags.modes(),
                names,
                flags.webhook().map(each -> webhook(each, nanoTime, egress)).stream().toList(),
                watching);
    }

    /// Without roles, the built-in rules take the place of the standard ones. They come after
    /// webhooks, which can deny.
    ///
    /// @param names one for each mode
    /// @param webhooks one for each mode `Webhook`
    static AuthorizerChain of(
            List<AuthorizationMode> modes,
            List<String> names,
            List<Authorizer> webhooks,
            Watching watching) {
        Iterator<Authorizer> webhook = webhooks.iterator();
        List<Authorizer> chain = new ArrayList<>(List.of(PrivilegedGroupAuthorizer.ADMINISTRATORS));
        for (int i = 0; i < modes.size(); i++) {
            String name = names.get(i);
            switch (modes.get(i)) {
                case RBAC -> chain.add(new NamedAuthorizer(name, watching.roles()));
                case NODE -> chain.add(new NamedAuthorizer(name, watching.nodes()));
                case WEBHOOK -> chain.add(new NamedAuthorizer(name, webhook.next()));
                case ALWAYS_ALLOW -> chain.add(PrivilegedGroupAuthorizer.ALWAYS_ALLOW);
                case ALWAYS_DENY -> {}
            }
        }
        if (!modes.contains(AuthorizationMode.RBAC)) {
            chain.add(webhooks.isEmpty() ? 1 : chain.size(), new BuiltInRules());
        }
        return new AuthorizerChain(modes, Authorizer.anyOf(chain));
    }

    private static Authorizer webhook(
            WebhookSettings settings, LongSupplier nanoTime, Optional<EgressProxy> egress) {
        return new WebhookAuthorizer(
                WebhookKubeconfig.webhook(settings, egress),
                new ReviewCache(nanoTime),
                settings.acceptedTtl(),
                settings.refusedTtl(),
                List.of(),
                false);
    }

    /// Puts the name of an authorizer before its reason for having no opinion, because a refusal
    /// lists the reasons of all.
    private record NamedAuthorizer(String name, Authorizer authorizer) implements Authorizer {
        @Override
        public Decision decide(User user, Action action) {
            Decision decision = authorizer.decide(user, action);
            return decision instanceof Decision.NoOpinion(String reason) && !reason.isEmpty()
                    ? new Decision.NoOpinion(name + ": " + reason)
                    : decision;
        }

        @Override
        public List<Rule> rules(User user, String namespace) {
            return authorizer.rules(user, namespace);
        }

        @Override
        public List<String> rulesErrors(User user) {
            return authorizer.rulesErrors(user);
        }
    }
}
