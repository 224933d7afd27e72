package io.leme.gateway.config;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The admission plugins of kube-apiserver that the gateway has and that can be switched on and
/// off.
public enum BuiltInPlugin {
    ALWAYS_DENY("AlwaysDeny", false),
    ALWAYS_PULL_IMAGES("AlwaysPullImages", false),
    CERTIFICATE_APPROVAL("CertificateApproval", true),
    CERTIFICATE_SIGNING("CertificateSigning", true),
    CERTIFICATE_SUBJECT("CertificateSubjectRestriction", true),
    CLUSTER_TRUST_BUNDLE_ATTEST("ClusterTrustBundleAttest", true),
    DECLARED_FEATURES("NodeDeclaredFeatureValidator", true),
    DEFAULT_INGRESS_CLASS("DefaultIngressClass", true),
    DEFAULT_STORAGE_CLASS("DefaultStorageClass", true),
    DEFAULT_TOLERATION_SECONDS("DefaultTolerationSeconds", true),
    DENY_EXTERNAL_IPS("DenyServiceExternalIPs", false),
    EVENT_RATE_LIMIT("EventRateLimit", false),
    EXTENDED_RESOURCE_TOLERATION("ExtendedResourceToleration", false),
    HARD_ANTI_AFFINITY("LimitPodHardAntiAffinityTopology", false),
    IMAGE_POLICY("ImagePolicyWebhook", false),
    LIMIT_RANGER("LimitRanger", true),
    MUTATING_POLICY("MutatingAdmissionPolicy", true),
    MUTATING_WEBHOOK("MutatingAdmissionWebhook", true),
    NAMESPACE_AUTO_PROVISION("NamespaceAutoProvision", false),
    NAMESPACE_EXISTS("NamespaceExists", false),
    NAMESPACE_LIFECYCLE("NamespaceLifecycle", true),
    NODE_RESTRICTION("NodeRestriction", true),
    OWNER_REFERENCE_PERMISSIONS("OwnerReferencesPermissionEnforcement", false),
    POD_NODE_SELECTOR("PodNodeSelector", false),
    POD_RESIZE("PodResizeValidator", true),
    POD_SECURITY("PodSecurity", true),
    POD_TOLERATION_RESTRICTION("PodTolerationRestriction", false),
    POD_TOPOLOGY_LABELS("PodTopologyLabels", true),
    PRIORITY("Priority", true),
    RESOURCE_QUOTA("ResourceQuota", true),
    RUNTIME_CLASS("RuntimeClass", true),
    SERVICE_ACCOUNT("ServiceAccount", true),
    STORAGE_PROTECTION("StorageObjectInUseProtection", true),
    TAINT_NODES("TaintNodesByCondition", true),
    VALIDATING_POLICY("ValidatingAdmissionPolicy", true),
    VALIDATING_WEBHOOK("ValidatingAdmissionWebhook", true),
    VOLUME_CLAIM_RESIZE("PersistentVolumeClaimResize", true);

    /// The plugins that run unless flags say otherwise: those of kube-apiserver, and
    /// `NodeRestriction`, without which a kubelet could create a pod that uses any secret.
    public static final Set<BuiltInPlugin> STANDARD =
            Arrays.stream(values())
                    .filter(plugin -> plugin.onByDefault)
                    .collect(Collectors.toUnmodifiableSet());

    /// Plugins that do nothing without a feature gate that the gateway can't switch on. Kubernetes
    /// 1.37 has only the second.
    private static final Set<String> INERT =
            Set.of("JobValidation", "PodGroupProtection", "PodGroupWorkloadExists");

    private final String nameInKubernetes;
    private final boolean onByDefault;

    BuiltInPlugin(String nameInKubernetes, boolean onByDefault) {
        this.nameInKubernetes = nameInKubernetes;
        this.onByDefault = onByDefault;
    }

    /// Chooses plugins by `--enable-admission-plugins` and `--disable-admission-plugins`.
    ///
    /// @param problems receives an entry for each name that is unknown or in both lists
    /// @param notices receives the names that change nothing
    public static Set<BuiltInPlugin> parse(
            List<String> enabled,
            List<String> disabled,
            List<String> problems,
            List<String> notices) {
        requireKnown("--enable-admission-plugins", enabled, problems);
        requireKnown("--disable-admission-plugins", disabled, problems);
        enabled.stream()
                .filter(disabled::contains)
                .forEach(name ->
                        problems.add(
                                "--enable-admission-plugins and --disable-admission-plugins: "
                                        + name
                                        + " is in both"));
        if (disabled.contains(NAMESPACE_LIFECYCLE.nameInKubernetes)) {
            notices.add(
                    "--disable-admission-plugins: without NamespaceLifecycle, objects can be"
                            + " created in missing namespaces, and kube-system can be deleted");
        }
        enabled.stream()
                .filter(INERT::contains)
                .distinct()
                .forEach(name ->
                        notices.add(
                                "--enable-admission-plugins: "
                                        + name
                                        + " does nothing, because its feature gate is off"));

        Set<BuiltInPlugin> chosen = EnumSet.copyOf(STANDARD);
        for (BuiltInPlugin plugin : values()) {
            if (enabled.contains(plugin.nameInKubernetes)) {
                chosen.add(plugin);
            }
        }
        chosen.removeIf(plugin -> disabled.contains(plugin.nameInKubernetes));
        return chosen;
    }

    /// Whether kube-apiserver has a plugin of this name.
    public static boolean isKnown(String name) {
        return name.equals("AlwaysAdmit") || INERT.contains(name) || named(name).isPresent();
    }

    public static Optional<BuiltInPlugin> named(String name) {
        return Arrays.stream(values())
                .filter(each -> each.nameInKubernetes.equals(name))
                .findFirst();
    }

    public String nameInKubernetes() {
        return nameInKubernetes;
    }

    private static void requireKnown(String flag, List<String> names, List<String> problems) {
        names.stream()
                .filter(name -> !isKnown(name))
                .forEach(name -> problems.add(flag + ": there is no plugin " + name));
    }
}
