package io.leme.gateway.server;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.file.ReloadedFile;
import io.leme.gateway.admission.PolicyExpressionCheck;
import io.leme.gateway.admission.RuleSink;
import io.leme.gateway.admission.config.StaticManifests;
import io.leme.gateway.admission.policy.MutatingPolicies;
import io.leme.gateway.admission.policy.ParameterPermissions;
import io.leme.gateway.admission.policy.PolicyContext;
import io.leme.gateway.admission.policy.ValidatingPolicies;
import io.leme.gateway.admission.webhook.MutatingWebhooks;
import io.leme.gateway.admission.webhook.ValidatingWebhooks;
import io.leme.gateway.admission.webhook.WebhookContext;
import io.leme.gateway.cel.RequestExpressions;
import io.leme.gateway.config.BuiltInPlugin;
import io.leme.gateway.registry.CatalogTypes;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceInformer;
import io.leme.gateway.registry.RuleListener;
import io.leme.gateway.webhook.ServiceResolver;
import io.leme.gateway.webhook.WebhookConnections;
import io.leme.machinery.meta.GroupKind;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.RandomUuid;
import io.leme.machinery.meta.option.FieldValidation;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.release.FeatureGate;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.workqueue.PeriodicTask;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;

/// The admission plugins whose rules are objects, and the watches that keep these rules up to date.
final class AdmissionRules implements AutoCloseable {
    private static final String GROUP = "admissionregistration.k8s.io";
    private static final String MUTATING_HOOKS = "MutatingWebhookConfiguration";
    private static final String VALIDATING_HOOKS = "ValidatingWebhookConfiguration";
    private static final String MUTATING = "MutatingAdmissionPolicy";
    private static final String VALIDATING = "ValidatingAdmissionPolicy";
    private static final String BINDING = "Binding";

    private final AdmissionWiring.Inputs inputs;
    private final CatalogTypes types;
    final PolicyExpressionCheck expressions;
    final ParameterPermissions parameters;
    final MutatingPolicies mutatingPolicies;
    final MutatingWebhooks mutatingWebhooks;
    final ValidatingPolicies validatingPolicies;
    final ValidatingWebhooks validatingWebhooks;
    private final List<ResourceInformer> informers = new CopyOnWriteArrayList<>();
    private final List<PeriodicTask> reloads = new CopyOnWriteArrayList<>();

    AdmissionRules(AdmissionWiring.Inputs inputs, CatalogTypes types, ServiceResolver services) {
        var language = new RequestExpressions(inputs.nanoTime());
        var permissions = new AuthorizerCheck(inputs.authorizer());
        Function<BuiltInPlugin, WebhookContext> ofWebhooks =
                plugin ->
                        new WebhookContext(
                                inputs.lookup(),
                                types,
                                language,
                                permissions,
                                new WebhookConnections(
                                        services,
                                        inputs.configuration().ruleSource(plugin).credentials()),
                                inputs.metrics(),
                                inputs.random());
        var ofPolicies = new PolicyContext(inputs.lookup(), types, language, permissions);
        this.inputs = inputs;
        this.types = types;
        this.expressions = new PolicyExpressionCheck(language);
        this.parameters = new ParameterPermissions(ofPolicies);
        this.mutatingPolicies = new MutatingPolicies(ofPolicies);
        this.mutatingWebhooks =
                new MutatingWebhooks(ofWebhooks.apply(BuiltInPlugin.MUTATING_WEBHOOK));
        this.validatingPolicies = new ValidatingPolicies(ofPolicies);
        this.validatingWebhooks =
                new ValidatingWebhooks(ofWebhooks.apply(BuiltInPlugin.VALIDATING_WEBHOOK));
    }

    /// Reads the rules in files, and starts to read the stored ones and all changes.
    ///
    /// @return the informers; the rules are in effect when all have synced
    List<ResourceInformer> follow(ResourceCatalog catalog) {
        followFiles(
                catalog,
                BuiltInPlugin.MUTATING_WEBHOOK,
                mutatingWebhooks::setStatic,
                MUTATING_HOOKS);
        followFiles(
                catalog,
                BuiltInPlugin.VALIDATING_WEBHOOK,
                validatingWebhooks::setStatic,
                VALIDATING_HOOKS);
        followFiles(
                catalog,
                BuiltInPlugin.MUTATING_POLICY,
                mutatingPolicies::setStatic,
                MUTATING,
                MUTATING + BINDING);
        followFiles(
                catalog,
                BuiltInPlugin.VALIDATING_POLICY,
                validatingPolicies::setStatic,
                VALIDATING,
                VALIDATING + BINDING);
        follow(catalog, MUTATING_HOOKS, mutatingWebhooks);
        follow(catalog, VALIDATING_HOOKS, validatingWebhooks);
        if (inputs.features().enabled(FeatureGate.MUTATING_ADMISSION_POLICY)) {
            follow(catalog, MUTATING, mutatingPolicies.policies());
            follow(catalog, MUTATING + BINDING, mutatingPolicies.bindings());
        }
        follow(catalog, VALIDATING, validatingPolicies.policies());
        follow(catalog, VALIDATING + BINDING, validatingPolicies.bindings());
        return List.copyOf(informers);
    }

    private void follow(ResourceCatalog catalog, String kind, RuleSink sink) {
        informers.add(ResourceInformer.start(resource(catalog, kind), new RuleListener(sink)));
    }

    /// The first version in which a kind is served.
    private static Resource resource(ResourceCatalog catalog, String kind) {
        return catalog.all().stream()
                .filter(each ->
                        each.definition().kind().groupKind().equals(new GroupKind(GROUP, kind)))
                .findFirst()
                .orElseThrow(() ->
                        new StartupException(
                                "admission needs the kind " + kind + ", which is not served"));
    }

    private void followFiles(
            ResourceCatalog catalog,
            BuiltInPlugin plugin,
            Consumer<List<ObjectNode>> sink,
            String... kinds) {
        inputs.configuration()
                .ruleSource(plugin)
                .manifests()
                .ifPresent(directory -> {
                    var manifests =
                            new StaticManifests(
                                    directory,
                                    List.of(kinds),
                                    object -> validated(catalog, object),
                                    sink);
                    reloads.add(
                            PeriodicTask.start(
                                    "admission-manifests",
                                    ReloadedFile.INTERVAL,
                                    manifests::reload));
                });
    }

    /// Validates a manifest and sets its defaults, by a dry run of its creation. That uses another
    /// name, because an older release may have stored an object with its own.
    private ObjectNode validated(ResourceCatalog catalog, ObjectNode manifest) {
        Resource resource = resource(catalog, manifest.path("kind").asText());
        manifest.put("apiVersion", resource.definition().kind().apiVersion());
        types.requireKnownFields(manifest, manifest.objectNode());
        String name = ObjectMeta.of(manifest).name();
        String other = RandomUuid.of(inputs.random()).toString();
        manifest.putObject("metadata").put("name", other);
        var dryRun = new WriteOptions(true, "", FieldValidation.STRICT, false);
        try {
            ObjectNode complete =
                    resource.create(RequestContext.GATEWAY, "", manifest, dryRun).copy();
            complete.withObjectProperty("metadata").put("name", name);
            return complete;
        } catch (ApiException refused) {
            refused.throwUnless(StatusReason.BAD_REQUEST, StatusReason.INVALID);
            throw ApiErrors.badRequest(refused.status().message().replace(other, name));
        }
    }

    @Override
    public void close() {
        reloads.forEach(PeriodicTask::close);
        informers.forEach(ResourceInformer::close);
    }
}
