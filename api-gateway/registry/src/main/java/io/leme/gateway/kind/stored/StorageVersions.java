package io.leme.gateway.kind.stored;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.workload.AutoscalingV1Conversion;
import io.leme.gateway.registry.ResourceStrategy;
import io.leme.gateway.storage.StoredForms;
import io.leme.machinery.codec.ObjectDecoder;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.GroupVersionKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/// Collects the stored forms of one kind.
public final class StorageVersions {
    /// The older versions that kube-apiserver 1.34 or later writes.
    private static final Set<String> STILL_WRITTEN =
            Set.of(
                    "v1beta1/CustomResourceDefinition",
                    "v1beta1/MutatingAdmissionPolicy",
                    "v1beta1/MutatingAdmissionPolicyBinding",
                    "v1beta1/VolumeAttributesClass",
                    "v1beta1/ClusterTrustBundle",
                    "v1alpha1/PodCertificateRequest",
                    "v1beta1/PodCertificateRequest",
                    "v1beta1/StorageVersionMigration",
                    "v1alpha3/DeviceTaintRule",
                    "v1beta2/DeviceTaintRule",
                    "v1beta2/DeviceClass",
                    "v1beta2/ResourceClaim",
                    "v1beta2/ResourceClaimTemplate",
                    "v1beta2/ResourceSlice");

    private final GroupVersionKind kind;
    private final Map<String, StoredForms.OtherVersion> versions = new HashMap<>();

    private StorageVersions(GroupVersionKind kind) {
        this.kind = kind;
    }

    public static StoredForms of(ResourceStrategy strategy, KindSchemas schemas) {
        var found = new StorageVersions(strategy.definition().kind());
        found.addRenamed();
        found.addConverted(schemas);
        boolean isClaim =
                found.kind.group().isEmpty() && found.kind.kind().equals("PersistentVolumeClaim");
        return new StoredForms(
                object -> {
                    if (isClaim && object.path("spec") instanceof ObjectNode spec) {
                        mirrorDataSource(spec);
                    }
                    strategy.defaults(object);
                },
                found.versions,
                found.written());
    }

    /// The versions that have the fields of the served one.
    private void addRenamed() {
        List<String> names =
                switch (kind.kind()) {
                    case "APIService",
                            "CertificateSigningRequest",
                            "ClusterRole",
                            "ClusterRoleBinding",
                            "CronJob",
                            "CSIDriver",
                            "CSINode",
                            "IngressClass",
                            "Lease",
                            "PriorityClass",
                            "Role",
                            "RoleBinding",
                            "RuntimeClass",
                            "StorageClass",
                            "StorageVersionMigration",
                            "VolumeAttachment" ->
                            List.of("v1beta1");
                    case "ClusterTrustBundle",
                            "CSIStorageCapacity",
                            "IPAddress",
                            "MutatingAdmissionPolicy",
                            "MutatingAdmissionPolicyBinding",
                            "PodCertificateRequest",
                            "ServiceCIDR",
                            "ValidatingAdmissionPolicy",
                            "ValidatingAdmissionPolicyBinding",
                            "VolumeAttributesClass" ->
                            List.of("v1alpha1", "v1beta1");
                    case "ControllerRevision",
                            "DaemonSet",
                            "Deployment",
                            "DeviceClass",
                            "ReplicaSet",
                            "StatefulSet" ->
                            List.of("v1beta1", "v1beta2");
                    case "DeviceTaintRule" -> List.of("v1alpha3", "v1beta2");
                    case "ResourceClaim", "ResourceClaimTemplate", "ResourceSlice" ->
                            List.of("v1beta2");
                    case "FlowSchema" -> List.of("v1beta1", "v1beta2", "v1beta3");
                    default -> List.of();
                };
        names.forEach(name -> add(name, kind.version(), UnaryOperator.identity()));
    }

    private void addConverted(KindSchemas schemas) {
        switch (kind.kind()) {
            case "CustomResourceDefinition" -> add("v1beta1", "v1beta1", BetaDefinitions::convert);
            case "HorizontalPodAutoscaler" ->
                    add(
                            "v1",
                            "v1",
                            new AutoscalingV1Conversion(new ObjectDecoder(schemas)).conversion()
                                    ::toStored);
            case "ResourceClaim" -> add("v1beta1", "v1beta1", BetaDevices::claim);
            case "ResourceClaimTemplate" -> add("v1beta1", "v1beta1", BetaDevices::template);
            case "ResourceSlice" -> add("v1beta1", "v1beta1", BetaDevices::slice);
            case "EndpointSlice" -> add("v1beta1", "v1beta1", BetaNetworking::endpointSlice);
            case "Ingress" -> {
                add("v1beta1", "v1beta1", BetaNetworking::ingress);
                versions.put(
                        "extensions/v1beta1",
                        Objects.requireNonNull(versions.get(version("v1beta1").toString())));
            }
            case "PodDisruptionBudget" -> add("v1beta1", "v1", BetaPolicies::disruptionBudget);
            case "MutatingWebhookConfiguration", "ValidatingWebhookConfiguration" ->
                    add("v1beta1", "v1", BetaPolicies::webhooks);
            case "PriorityLevelConfiguration" ->
                    List.of("v1beta1", "v1beta2", "v1beta3")
                            .forEach(name -> add(name, "v1", BetaPolicies::priorityLevel));
            default -> {
                // No older version needs a conversion.
            }
        }
    }

    /// The kind as which objects are written. One that is stable since 1.37 is written as that
    /// release does it, in the version that 1.36 can read too.
    private static GroupVersionKind writtenAs(GroupVersionKind served) {
        String version =
                switch (served.group() + "/" + served.kind()) {
                    case "certificates.k8s.io/ClusterTrustBundle",
                            "certificates.k8s.io/PodCertificateRequest",
                            "storagemigration.k8s.io/StorageVersionMigration" ->
                            "v1beta1";
                    case "resource.k8s.io/DeviceTaintRule" -> "v1beta2";
                    default -> served.version();
                };
        return new GroupVersionKind(served.group(), version, served.kind());
    }

    /// The kind from which discovery derives `storageVersionHash`. For definitions it is the one
    /// that kube-apiserver stores, although they are written as `v1`: a hash that differed between
    /// the servers of a cluster would start one migration after another.
    public static GroupVersionKind announcedAs(GroupVersionKind served) {
        return served.group().equals("apiextensions.k8s.io")
                ? new GroupVersionKind(served.group(), "v1beta1", served.kind())
                : writtenAs(served);
    }

    private Optional<UnaryOperator<ObjectNode>> written() {
        String apiVersion = writtenAs(kind).apiVersion();
        return apiVersion.equals(kind.apiVersion())
                ? Optional.empty()
                : Optional.of(object ->
                        object.objectNode()
                                .<ObjectNode>setAll(object)
                                .put("apiVersion", apiVersion));
    }

    /// @param message the version whose protobuf message is read
    private void add(String name, String message, UnaryOperator<ObjectNode> conversion) {
        boolean current = STILL_WRITTEN.contains(name + "/" + kind.kind());
        versions.put(
                version(name).toString(),
                new StoredForms.OtherVersion(version(message), conversion, !current));
    }

    private GroupVersion version(String name) {
        return new GroupVersion(kind.group(), name);
    }

    /// kube-apiserver does this when it reads a claim that an old release has stored. A write gets
    /// both fields from its preparation instead of from defaults.
    private static void mirrorDataSource(ObjectNode spec) {
        JsonNode reference = spec.path("dataSourceRef");
        if (spec.has("dataSource") && reference.isMissingNode()) {
            spec.set("dataSourceRef", spec.get("dataSource").deepCopy());
        } else if (!spec.has("dataSource")
                && reference instanceof ObjectNode local
                && local.path("namespace").asText("").isEmpty()) {
            spec.set("dataSource", local.deepCopy().without("namespace"));
        }
    }
}
