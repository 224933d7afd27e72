package io.leme.gateway.server;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.admission.AdmissionGate;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.ClientRequests;
import io.leme.gateway.admission.certificate.CertificateSubjects;
import io.leme.gateway.admission.certificate.ClusterTrustBundleAttest;
import io.leme.gateway.admission.certificate.PodCertificateSigning;
import io.leme.gateway.admission.certificate.SignerPermissions;
import io.leme.gateway.admission.config.AdmissionConfiguration;
import io.leme.gateway.admission.node.DefaultTolerationSeconds;
import io.leme.gateway.admission.node.MirrorPodCredentials;
import io.leme.gateway.admission.node.NewNodeTaint;
import io.leme.gateway.admission.node.NodeRestriction;
import io.leme.gateway.admission.node.PodTopologyLabels;
import io.leme.gateway.admission.node.RuntimeClassAdmission;
import io.leme.gateway.admission.plugin.AlwaysDeny;
import io.leme.gateway.admission.plugin.AlwaysPullImages;
import io.leme.gateway.admission.plugin.CertificateSigningRequests;
import io.leme.gateway.admission.plugin.DefaultClasses;
import io.leme.gateway.admission.plugin.DenyServiceExternalIps;
import io.leme.gateway.admission.plugin.DeviceClaimPermissions;
import io.leme.gateway.admission.plugin.EventRateLimit;
import io.leme.gateway.admission.plugin.ExtendedResourceToleration;
import io.leme.gateway.admission.plugin.ImagePolicyWebhook;
import io.leme.gateway.admission.plugin.LimitPodHardAntiAffinityTopology;
import io.leme.gateway.admission.plugin.LimitRanger;
import io.leme.gateway.admission.plugin.NamespaceAutoProvision;
import io.leme.gateway.admission.plugin.NamespaceExists;
import io.leme.gateway.admission.plugin.NodeResizeSupport;
import io.leme.gateway.admission.plugin.OwnerReferencePermissions;
import io.leme.gateway.admission.plugin.OwnerReferencePermissions.OwnerType;
import io.leme.gateway.admission.plugin.PodNodeSelector;
import io.leme.gateway.admission.plugin.PodPriority;
import io.leme.gateway.admission.plugin.PodTolerationRestriction;
import io.leme.gateway.admission.plugin.PrivilegedContainers;
import io.leme.gateway.admission.plugin.ResourceQuotaAdmission;
import io.leme.gateway.admission.plugin.ServiceAccountAdmission;
import io.leme.gateway.admission.plugin.StorageProtection;
import io.leme.gateway.admission.plugin.VolumeClaimResize;
import io.leme.gateway.admission.podsecurity.PodSecurityAdmission;
import io.leme.gateway.admission.warning.ObjectWarnings;
import io.leme.gateway.admission.webhook.RuleObjectCheck;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.rbac.EscalationCheck;
import io.leme.gateway.config.AdmissionSettings;
import io.leme.gateway.config.BuiltInPlugin;
import io.leme.gateway.config.ReleaseSettings;
import io.leme.gateway.controller.ResourceQuotaController;
import io.leme.gateway.kind.IdempotentCreator;
import io.leme.gateway.kind.SystemObjectsBootstrap;
import io.leme.gateway.registry.CatalogLookup;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.telemetry.AdmissionMetrics;
import io.leme.gateway.telemetry.RequestMetrics;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.release.FeatureGate;
import io.leme.machinery.meta.release.Features;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Arranges the enabled admission plugins in the order in which they run, which is that of
/// kube-apiserver.
final class AdmissionWiring {
    private static final Logger LOG = LoggerFactory.getLogger(AdmissionWiring.class);

    /// Pause between two look-ups of a service account that is about to be created.
    private static final Duration ACCOUNT_WAIT = Duration.ofMillis(100);

    private final Inputs inputs;
    private final AdmissionConfiguration configured;
    private final Set<BuiltInPlugin> enabled;
    private final CatalogLookup lookup;
    private final AuthorizerCheck permissions;
    private final AdmissionGate gate = new AdmissionGate(AdmissionGate.STANDARD_WAIT);
    private final List<AdmissionPlugin> plugins = new ArrayList<>(List.of(gate));

    /// @param gate the first plugin of a chain with webhooks or policies
    /// @param writes the chain of stored resources
    /// @param reviews the chain of token and access reviews
    /// @param namespaceLifecycle whether that plugin is on; the registry puts it before the others
    record Chains(
            AdmissionGate gate,
            AdmissionChain writes,
            AdmissionChain reviews,
            boolean namespaceLifecycle) {}

    /// What the plugins are made from.
    ///
    /// @param random for names and uids; thread-safe
    record Inputs(
            AdmissionSettings settings,
            Features features,
            AdmissionConfiguration configuration,
            CatalogLookup lookup,
            Authorizer authorizer,
            AdmissionMetrics metrics,
            RandomGenerator random,
            LongSupplier nanoTime) {
        /// Reads the configuration file.
        Inputs(
                AdmissionSettings settings,
                ReleaseSettings release,
                CatalogLookup lookup,
                Authorizer authorizer,
                RequestMetrics metrics,
                RandomGenerator random,
                LongSupplier nanoTime) {
            this(
                    settings,
                    release.features(),
                    AdmissionConfiguration.read(settings, release.features()),
                    lookup,
                    authorizer,
                    new AdmissionMetrics(metrics),
                    random,
                    nanoTime);
        }
    }

    AdmissionWiring(Inputs inputs) {
        this.inputs = inputs;
        this.configured = inputs.configuration();
        this.enabled = inputs.settings().plugins();
        this.lookup = inputs.lookup();
        this.permissions = new AuthorizerCheck(inputs.authorizer());
    }

    /// Adds a plugin that runs before those of Kubernetes.
    AdmissionWiring beginningWith(AdmissionPlugin plugin) {
        plugins.add(plugin);
        return this;
    }

    /// Called once.
    ///
    /// @param rules the webhooks and policies of the users
    Chains chains(AdmissionRules rules, ResourceQuotaController quotas) {
        configured
                .unused()
                .forEach(name ->
                        LOG.warn(
                                "The configuration of the admission plugin {} is not"
                                        + " used: the plugin is off, or takes none",
                                name));
        addForPods();
        addForOtherObjects();
        plugins.add(new EscalationCheck(permissions.authorizer(), lookup));
        plugins.add(new ClientRequests(new PodCertificateSigning(permissions)));
        boolean granular = isOn(FeatureGate.DRA_RESOURCE_CLAIM_GRANULAR_STATUS_AUTHORIZATION);
        plugins.add(new ClientRequests(new DeviceClaimPermissions(lookup, permissions, granular)));

        if (!inputs.settings().privilegedPods()) {
            plugins.add(new PrivilegedContainers());
        }
        plugins.add(
                new RuleObjectCheck(
                        isOn(FeatureGate.MANIFEST_BASED_ADMISSION_CONTROL_CONFIG),
                        excludesReviews()));
        plugins.add(rules.expressions);
        plugins.add(rules.parameters);
        plugins.add(new ObjectWarnings());
        add(BuiltInPlugin.MUTATING_POLICY, rules.mutatingPolicies);
        add(BuiltInPlugin.MUTATING_WEBHOOK, rules.mutatingWebhooks);
        // After the rules of users, which must not choose the requester whom an approver trusts.
        plugins.add(new CertificateSigningRequests());
        add(BuiltInPlugin.VALIDATING_POLICY, rules.validatingPolicies);
        add(BuiltInPlugin.VALIDATING_WEBHOOK, rules.validatingWebhooks);
        add(
                BuiltInPlugin.RESOURCE_QUOTA,
                new ResourceQuotaAdmission(
                        lookup,
                        lookup,
                        quotas::recount,
                        quotas::fenceKey,
                        configured.limitedResources()));
        addForClients(BuiltInPlugin.ALWAYS_DENY, new AlwaysDeny());
        return new Chains(
                gate,
                new AdmissionChain(plugins),
                forReviews(rules),
                enabled.contains(BuiltInPlugin.NAMESPACE_LIFECYCLE));
    }

    /// As in kube-apiserver, policies never see reviews, and webhooks did until 1.36.
    private AdmissionChain forReviews(AdmissionRules rules) {
        if (excludesReviews()) {
            return new AdmissionChain(List.of());
        }
        List<AdmissionPlugin> chain = new ArrayList<>(List.of(gate));
        if (enabled.contains(BuiltInPlugin.MUTATING_WEBHOOK)) {
            chain.add(rules.mutatingWebhooks);
        }
        if (enabled.contains(BuiltInPlugin.VALIDATING_WEBHOOK)) {
            chain.add(rules.validatingWebhooks);
        }
        return new AdmissionChain(chain);
    }

    private boolean excludesReviews() {
        return isOn(FeatureGate.EXCLUDE_ADMISSION_WEBHOOK_VIRTUAL_RESOURCES);
    }

    private boolean isOn(FeatureGate feature) {
        return inputs.features().enabled(feature);
    }

    private void addForPods() {
        Runnable pause = () -> LockSupport.parkNanos(ACCOUNT_WAIT.toNanos());
        addForClients(
                BuiltInPlugin.NAMESPACE_AUTO_PROVISION,
                new NamespaceAutoProvision(lookup, new NamespaceProvisioner(lookup.catalog())));
        addForClients(BuiltInPlugin.NAMESPACE_EXISTS, new NamespaceExists(lookup));
        addForClients(BuiltInPlugin.HARD_ANTI_AFFINITY, new LimitPodHardAntiAffinityTopology());
        add(BuiltInPlugin.LIMIT_RANGER, new LimitRanger(lookup));
        add(
                BuiltInPlugin.SERVICE_ACCOUNT,
                new ServiceAccountAdmission(lookup, pause, inputs.random()));
        add(BuiltInPlugin.SERVICE_ACCOUNT, new MirrorPodCredentials());
        addForClients(BuiltInPlugin.NODE_RESTRICTION, new NodeRestriction(lookup, permissions));
        add(BuiltInPlugin.TAINT_NODES, new NewNodeTaint());
        add(BuiltInPlugin.ALWAYS_PULL_IMAGES, new AlwaysPullImages());
        configured
                .imagePolicy()
                .ifPresent(backend ->
                        addForClients(
                                BuiltInPlugin.IMAGE_POLICY,
                                new ImagePolicyWebhook(backend, inputs.nanoTime())));
        addForClients(
                BuiltInPlugin.POD_SECURITY,
                new PodSecurityAdmission(
                        lookup,
                        configured.podSecurity(),
                        inputs.features().release(),
                        inputs.metrics(),
                        inputs.nanoTime()));
        addForClients(
                BuiltInPlugin.POD_NODE_SELECTOR,
                new PodNodeSelector(lookup, configured.nodeSelectors()));
        add(BuiltInPlugin.PRIORITY, new PodPriority(lookup));
        add(
                BuiltInPlugin.DEFAULT_TOLERATION_SECONDS,
                new DefaultTolerationSeconds(
                        inputs.settings().notReadySeconds(),
                        inputs.settings().unreachableSeconds()));
        addForClients(
                BuiltInPlugin.POD_TOLERATION_RESTRICTION,
                new PodTolerationRestriction(lookup, configured.tolerations()));
        addForClients(
                BuiltInPlugin.EVENT_RATE_LIMIT,
                new EventRateLimit(configured.eventLimits(), inputs.nanoTime()));
        add(BuiltInPlugin.EXTENDED_RESOURCE_TOLERATION, new ExtendedResourceToleration());
    }

    private void addForOtherObjects() {
        add(BuiltInPlugin.DEFAULT_STORAGE_CLASS, DefaultClasses.ofVolumeClaims(lookup));
        add(BuiltInPlugin.STORAGE_PROTECTION, new StorageProtection());
        addForClients(
                BuiltInPlugin.OWNER_REFERENCE_PERMISSIONS,
                new OwnerReferencePermissions(permissions, this::ownerType));
        addForClients(BuiltInPlugin.VOLUME_CLAIM_RESIZE, new VolumeClaimResize(lookup));
        addForClients(BuiltInPlugin.RUNTIME_CLASS, new RuntimeClassAdmission(lookup));
        addForClients(
                BuiltInPlugin.CERTIFICATE_APPROVAL, SignerPermissions.ofApproval(permissions));
        addForClients(BuiltInPlugin.CERTIFICATE_SIGNING, SignerPermissions.ofSigning(permissions));
        addForClients(
                BuiltInPlugin.CLUSTER_TRUST_BUNDLE_ATTEST,
                new ClusterTrustBundleAttest(permissions));
        addForClients(BuiltInPlugin.CERTIFICATE_SUBJECT, new CertificateSubjects());
        add(BuiltInPlugin.DEFAULT_INGRESS_CLASS, DefaultClasses.ofIngresses(lookup));
        addForClients(BuiltInPlugin.DENY_EXTERNAL_IPS, new DenyServiceExternalIps());
        if (isOn(FeatureGate.POD_TOPOLOGY_LABELS_ADMISSION)) {
            add(BuiltInPlugin.POD_TOPOLOGY_LABELS, new PodTopologyLabels(lookup));
        }
        if (isOn(FeatureGate.NODE_DECLARED_FEATURES)) {
            addForClients(BuiltInPlugin.DECLARED_FEATURES, NodeResizeSupport.ofFeatures(lookup));
        }
        addForClients(BuiltInPlugin.POD_RESIZE, NodeResizeSupport.ofCapacity(lookup));
    }

    private Optional<OwnerType> ownerType(GroupVersionKind kind) {
        return lookup.catalog().get().of(kind.groupVersion()).stream()
                .map(Resource::definition)
                .filter(each -> each.kind().equals(kind))
                .findFirst()
                .map(each -> new OwnerType(each.resource().groupResource(), each.namespaced()));
    }

    private void add(BuiltInPlugin name, AdmissionPlugin plugin) {
        if (enabled.contains(name)) {
            plugins.add(plugin);
        }
    }

    /// Adds a plugin that can refuse requests of clients, but not those of the gateway.
    private void addForClients(BuiltInPlugin name, AdmissionPlugin plugin) {
        add(name, new ClientRequests(plugin));
    }

    /// Creates the missing namespaces of new objects, for the admission plugin
    /// `NamespaceAutoProvision`.
    ///
    /// @param catalog supplies the current catalog
    private record NamespaceProvisioner(Supplier<ResourceCatalog> catalog)
            implements Consumer<String> {

        /// Webhooks and policies see the writes of this user, unlike those of the gateway itself.
        private static final RequestContext API_SERVER =
                new RequestContext(
                        new User(
                                User.GATEWAY.name(), "", List.of(User.AUTHENTICATED, User.MASTERS)),
                        _ -> {});

        @Override
        public void accept(String name) {
            ObjectNode namespace = SystemObjectsBootstrap.object("v1", "Namespace", name);
            new IdempotentCreator(catalog.get(), WriteOptions.DEFAULT, API_SERVER)
                    .ensure(SystemObjectsBootstrap.NAMESPACES, "", namespace);
        }
    }
}
