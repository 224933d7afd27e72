package io.leme.gateway.kind;

import io.leme.gateway.kind.apiextensions.CustomResourceDefinitionRules;
import io.leme.gateway.kind.certificate.ClusterTrustBundleRules;
import io.leme.gateway.kind.certificate.PodCertificateRequestRules;
import io.leme.gateway.kind.network.EndpointSliceRules;
import io.leme.gateway.kind.network.ServiceCidrRules;
import io.leme.gateway.kind.rules.AdmissionPolicyRules;
import io.leme.gateway.kind.rules.ApiServiceRules;
import io.leme.gateway.kind.rules.CertificateSigningRequestRules;
import io.leme.gateway.kind.rules.CsiNodeRules;
import io.leme.gateway.kind.rules.DeviceClaimRules;
import io.leme.gateway.kind.rules.DeviceTaintRuleRules;
import io.leme.gateway.kind.rules.FlowControlRules;
import io.leme.gateway.kind.rules.KindRules;
import io.leme.gateway.kind.rules.LimitRangeRules;
import io.leme.gateway.kind.rules.NodeRules;
import io.leme.gateway.kind.rules.PersistentVolumeClaimRules;
import io.leme.gateway.kind.rules.PersistentVolumeRules;
import io.leme.gateway.kind.rules.PriorityClassRules;
import io.leme.gateway.kind.rules.ResourceQuotaRules;
import io.leme.gateway.kind.rules.ResourceSliceRules;
import io.leme.gateway.kind.rules.RoleBindingRules;
import io.leme.gateway.kind.rules.RuntimeClassRules;
import io.leme.gateway.kind.rules.StorageClassRules;
import io.leme.gateway.kind.rules.StorageVersionMigrationRules;
import io.leme.gateway.kind.workload.CronJobRules;
import io.leme.gateway.kind.workload.DaemonSetRules;
import io.leme.gateway.kind.workload.DeploymentRules;
import io.leme.gateway.kind.workload.JobRules;
import io.leme.gateway.kind.workload.PodDisruptionBudgetRules;
import io.leme.gateway.kind.workload.PodRules;
import io.leme.gateway.kind.workload.PodTemplateRules;
import io.leme.gateway.kind.workload.ReplicationControllerRules;
import io.leme.gateway.kind.workload.StatefulSetRules;
import io.leme.gateway.kind.workload.WorkloadRules;
import io.leme.machinery.meta.release.Features;
import java.time.InstantSource;

/// The kinds of the table that have rules of their own, by kind name.
final class KindRulesByName {
    private KindRulesByName() {}

    /// @param services rules of services, which allocate addresses and ports
    /// @param clock for the times of conditions
    static KindRules of(String kind, KindRules services, InstantSource clock, Features features) {
        return switch (kind) {
            case "Pod" -> new PodRules(features);
            case "APIService" -> new ApiServiceRules(clock);
            case "PodTemplate" -> new PodTemplateRules();
            case "ReplicationController" -> new ReplicationControllerRules();
            case "Deployment" -> new DeploymentRules();
            case "ReplicaSet" -> new WorkloadRules("ReplicaSet");
            case "StatefulSet" -> new StatefulSetRules();
            case "DaemonSet" -> new DaemonSetRules();
            case "Job" -> new JobRules(features);
            case "CronJob" -> new CronJobRules();
            case "Service" -> services;
            case "LimitRange" -> new LimitRangeRules();
            case "PodDisruptionBudget" -> new PodDisruptionBudgetRules();
            case "PersistentVolume" -> new PersistentVolumeRules(clock);
            case "PersistentVolumeClaim" -> new PersistentVolumeClaimRules();
            case "StorageClass" -> new StorageClassRules();
            case "CSINode" -> new CsiNodeRules();
            case "PriorityClass" -> new PriorityClassRules();
            case "RuntimeClass" -> new RuntimeClassRules();
            case "Node" -> new NodeRules();
            case "ResourceQuota" -> new ResourceQuotaRules();
            case "EndpointSlice" -> new EndpointSliceRules();
            case "ServiceCIDR" -> new ServiceCidrRules();
            case "FlowSchema", "PriorityLevelConfiguration" -> new FlowControlRules();
            case "ResourceClaim" -> new DeviceClaimRules(false);
            case "ResourceClaimTemplate" -> new DeviceClaimRules(true);
            case "ResourceSlice" -> new ResourceSliceRules(clock);
            case "DeviceTaintRule" -> new DeviceTaintRuleRules(clock);
            case "StorageVersionMigration" -> new StorageVersionMigrationRules();
            case "ClusterTrustBundle" -> new ClusterTrustBundleRules();
            case "PodCertificateRequest" -> new PodCertificateRequestRules(clock);
            case "CertificateSigningRequest" -> new CertificateSigningRequestRules(clock);
            case "RoleBinding", "ClusterRoleBinding" -> new RoleBindingRules();
            case "ValidatingAdmissionPolicy",
                    "ValidatingAdmissionPolicyBinding",
                    "MutatingAdmissionPolicy",
                    "MutatingAdmissionPolicyBinding" ->
                    new AdmissionPolicyRules();
            case "CustomResourceDefinition" -> new CustomResourceDefinitionRules(clock);
            default -> KindRules.NONE;
        };
    }
}
