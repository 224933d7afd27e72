package io.leme.machinery.meta.release;

/// The feature gates that Java code checks. Tables name gates as Kubernetes spells them, and need
/// no constant here.
public enum FeatureGate {
    ALLOW_UNSAFE_MALFORMED_OBJECT_DELETION("AllowUnsafeMalformedObjectDeletion"),
    API_RESPONSE_COMPRESSION("APIResponseCompression"),
    CLUSTER_TRUST_BUNDLE("ClusterTrustBundle"),
    CONSTRAINED_IMPERSONATION("ConstrainedImpersonation"),
    DRA_DEVICE_BINDING_CONDITIONS("DRADeviceBindingConditions"),
    DRA_DEVICE_TAINT_RULES("DRADeviceTaintRules"),
    DRA_EXTENDED_RESOURCE("DRAExtendedResource"),
    DRA_RESOURCE_CLAIM_GRANULAR_STATUS_AUTHORIZATION("DRAResourceClaimGranularStatusAuthorization"),
    EXCLUDE_ADMISSION_WEBHOOK_VIRTUAL_RESOURCES("ExcludeAdmissionWebhookVirtualResources"),
    HPA_SCALE_TO_ZERO("HPAScaleToZero"),
    IN_PLACE_POD_LEVEL_RESOURCES_VERTICAL_SCALING("InPlacePodLevelResourcesVerticalScaling"),
    IN_PLACE_POD_VERTICAL_SCALING_INIT_CONTAINERS("InPlacePodVerticalScalingInitContainers"),
    MANIFEST_BASED_ADMISSION_CONTROL_CONFIG("ManifestBasedAdmissionControlConfig"),
    MAX_UNAVAILABLE_STATEFUL_SET("MaxUnavailableStatefulSet"),
    MUTABLE_POD_RESOURCES_FOR_SUSPENDED_JOBS("MutablePodResourcesForSuspendedJobs"),
    MUTABLE_SCHEDULING_DIRECTIVES_FOR_SUSPENDED_JOBS("MutableSchedulingDirectivesForSuspendedJobs"),
    MUTATING_ADMISSION_POLICY("MutatingAdmissionPolicy"),
    NODE_DECLARED_FEATURES("NodeDeclaredFeatures"),
    POD_CERTIFICATE_REQUEST("PodCertificateRequest"),
    POD_LEVEL_RESOURCES_FIX_DEFAULTING("PodLevelResourcesFixDefaulting"),
    POD_LEVEL_RESOURCES_FIX_KUBELET_QOS_CLASS("PodLevelResourcesFixKubeletQOSClass"),
    POD_TOPOLOGY_LABELS_ADMISSION("PodTopologyLabelsAdmission"),
    WATCH_LIST_COMPRESSION("WatchListCompression");

    private final String spelling;

    FeatureGate(String spelling) {
        this.spelling = spelling;
    }

    /// The name in `--feature-gates`.
    public String spelling() {
        return spelling;
    }
}
