package io.leme.gateway.server;

import io.leme.gateway.admission.RuleSink;
import io.leme.gateway.admission.policy.MutatingPolicies;
import io.leme.gateway.admission.policy.ParameterPermissions;
import io.leme.gateway.admission.policy.PolicyContext;
import io.leme.gateway.admission.policy.PolicyExpressionCheck;
import io.leme.gateway.admission.policy.ValidatingPolicies;
import io.leme.gateway.admission.webhook.MutatingWebhooks;
import io.leme.gateway.admission.webhook.ValidatingWebhooks;
import io.leme.gateway.admission.webhook.WebhookContext;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.cel.RequestExpressions;
import io.leme.gateway.registry.CatalogLookup;
import io.leme.gateway.registry.CatalogTypes;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceInformer;
import io.leme.gateway.registry.RuleListener;
import io.leme.gateway.webhook.ServiceResolver;
import io.leme.gateway.webhook.WebhookConnections;
import io.leme.machinery.meta.GroupVersionResource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.random.RandomGenerator;

/// The admission plugins whose rules are objects, and the watches that keep these rules up to date.
final class AdmissionRules implements AutoCloseable {
    private static final String GROUP = "admissionregistration.k8s.io";

    private final PolicyExpressionCheck expressions;
    private final ParameterPermissions parameters;
    private final MutatingPolicies mutatingPolicies;
    private final MutatingWebhooks mutatingWebhooks;
    private final ValidatingPolicies validatingPolicies;
    private final ValidatingWebhooks validatingWebhooks;
    private final List<ResourceInformer> informers = new CopyOnWriteArrayList<>();

    AdmissionRules(AdmissionWiring.Inputs inputs, CatalogTypes types, ServiceResolver services) {
        this(inputs.lookup(), types, inputs.authorizer(), services, inputs.random());
    }

    /// @param random for uids; thread-safe
    AdmissionRules(
            CatalogLookup lookup,
            CatalogTypes types,
            Authorizer authorizer,
            ServiceResolver services,
            RandomGenerator random) {
        var language = new RequestExpressions(System::nanoTime);
        var permissions = new AuthorizerCheck(authorizer);
        var ofWebhooks =
                new WebhookContext(
                        lookup,
                        types,
                        language,
                        permissions,
                        new WebhookConnections(services),
                        random);
        var ofPolicies = new PolicyContext(lookup, types, language, permissions);
        this.expressions = new PolicyExpressionCheck(language);
        this.parameters = new ParameterPermissions(ofPolicies);
        this.mutatingPolicies = new MutatingPolicies(ofPolicies);
        this.mutatingWebhooks = new MutatingWebhooks(ofWebhooks);
        this.validatingPolicies = new ValidatingPolicies(ofPolicies);
        this.validatingWebhooks = new ValidatingWebhooks(ofWebhooks);
    }

    /// Checks the expressions of the rules themselves.
    PolicyExpressionCheck expressions() {
        return expressions;
    }

    /// Checks that the writers of the rules may read their parameters.
    ParameterPermissions parameters() {
        return parameters;
    }

    MutatingPolicies mutatingPolicies() {
        return mutatingPolicies;
    }

    ValidatingPolicies validatingPolicies() {
        return validatingPolicies;
    }

    MutatingWebhooks mutatingWebhooks() {
        return mutatingWebhooks;
    }

    ValidatingWebhooks validatingWebhooks() {
        return validatingWebhooks;
    }

    /// Starts to read the stored rules, and their changes from then on.
    ///
    /// @return the informers; the rules are in effect when all have synced
    List<ResourceInformer> follow(ResourceCatalog catalog) {
        follow(catalog, "mutatingwebhookconfigurations", mutatingWebhooks.configurations());
        follow(catalog, "validatingwebhookconfigurations", validatingWebhooks.configurations());
        follow(catalog, "mutatingadmissionpolicies", mutatingPolicies.policies());
        follow(catalog, "mutatingadmissionpolicybindings", mutatingPolicies.bindings());
        follow(catalog, "validatingadmissionpolicies", validatingPolicies.policies());
        follow(catalog, "validatingadmissionpolicybindings", validatingPolicies.bindings());
        return List.copyOf(informers);
    }

    private void follow(ResourceCatalog catalog, String plural, RuleSink sink) {
        informers.add(
                ResourceInformer.start(
                        catalog.find(new GroupVersionResource(GROUP, "v1", plural)).orElseThrow(),
                        new RuleListener(sink)));
    }

    @Override
    public void close() {
        informers.forEach(ResourceInformer::close);
    }
}
