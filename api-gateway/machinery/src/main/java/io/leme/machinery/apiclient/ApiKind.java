package io.leme.machinery.apiclient;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.ObjectMeta;

/// A kind of object, and the resource that serves it.
///
/// @param group empty for the core group
/// @param resource plural, lower case
public record ApiKind(String group, String version, String kind, String resource) {
    public static final String RBAC = "rbac.authorization.k8s.io";

    public static final ApiKind POD = v1("", "Pod", "pods");
    public static final ApiKind NODE = v1("", "Node", "nodes");
    public static final ApiKind NAMESPACE = v1("", "Namespace", "namespaces");
    public static final ApiKind SERVICE = v1("", "Service", "services");
    public static final ApiKind ENDPOINTS = v1("", "Endpoints", "endpoints");
    public static final ApiKind EVENT = v1("", "Event", "events");
    public static final ApiKind CONFIG_MAP = v1("", "ConfigMap", "configmaps");
    public static final ApiKind SECRET = v1("", "Secret", "secrets");
    public static final ApiKind SERVICE_ACCOUNT = v1("", "ServiceAccount", "serviceaccounts");
    public static final ApiKind VOLUME = v1("", "PersistentVolume", "persistentvolumes");
    public static final ApiKind VOLUME_CLAIM =
            v1("", "PersistentVolumeClaim", "persistentvolumeclaims");
    public static final ApiKind REPLICATION_CONTROLLER =
            v1("", "ReplicationController", "replicationcontrollers");
    public static final ApiKind DEPLOYMENT = v1("apps", "Deployment", "deployments");
    public static final ApiKind REPLICA_SET = v1("apps", "ReplicaSet", "replicasets");
    public static final ApiKind STATEFUL_SET = v1("apps", "StatefulSet", "statefulsets");
    public static final ApiKind DAEMON_SET = v1("apps", "DaemonSet", "daemonsets");
    public static final ApiKind CONTROLLER_REVISION =
            v1("apps", "ControllerRevision", "controllerrevisions");
    public static final ApiKind JOB = v1("batch", "Job", "jobs");
    public static final ApiKind CRON_JOB = v1("batch", "CronJob", "cronjobs");
    public static final ApiKind ENDPOINT_SLICE =
            v1("discovery.k8s.io", "EndpointSlice", "endpointslices");
    public static final ApiKind DISRUPTION_BUDGET =
            v1("policy", "PodDisruptionBudget", "poddisruptionbudgets");
    public static final ApiKind LEASE = v1("coordination.k8s.io", "Lease", "leases");
    public static final ApiKind STORAGE_CLASS =
            v1("storage.k8s.io", "StorageClass", "storageclasses");
    public static final ApiKind CSI_DRIVER = v1("storage.k8s.io", "CSIDriver", "csidrivers");
    public static final ApiKind SIGNING_REQUEST =
            v1("certificates.k8s.io", "CertificateSigningRequest", "certificatesigningrequests");
    public static final ApiKind ROLE = v1(RBAC, "Role", "roles");
    public static final ApiKind ROLE_BINDING = v1(RBAC, "RoleBinding", "rolebindings");
    public static final ApiKind CLUSTER_ROLE = v1(RBAC, "ClusterRole", "clusterroles");
    public static final ApiKind CLUSTER_ROLE_BINDING =
            v1(RBAC, "ClusterRoleBinding", "clusterrolebindings");
    public static final ApiKind AUTOSCALER =
            new ApiKind("autoscaling", "v2", "HorizontalPodAutoscaler", "horizontalpodautoscalers");
    public static final ApiKind POD_METRICS =
            new ApiKind("metrics.k8s.io", "v1beta1", "PodMetrics", "pods");

    /// A kind in version `v1` of its group.
    public static ApiKind v1(String group, String kind, String resource) {
        return new ApiKind(group, "v1", kind, resource);
    }

    public String apiVersion() {
        return group.isEmpty() ? version : group + "/" + version;
    }

    /// A new object of this kind.
    ///
    /// @param namespace empty for a cluster-scoped kind
    /// @param name empty if the caller sets `generateName`
    public ObjectNode newObject(String namespace, String name) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        ObjectMeta meta = ObjectMeta.of(object.put("kind", kind).put("apiVersion", apiVersion()));
        meta.set("name", name);
        meta.set("namespace", namespace);
        return object;
    }

    /// A new object with a copy of the spec of a template, and of these fields of its metadata.
    public ObjectNode newObject(
            String namespace, String name, JsonNode template, String... fields) {
        ObjectNode object = newObject(namespace, name);
        for (String field : fields) {
            if (template.path("metadata").hasNonNull(field)) {
                ObjectMeta.of(object)
                        .writable()
                        .set(field, template.path("metadata").get(field).deepCopy());
            }
        }
        return object.set("spec", template.path("spec").deepCopy());
    }
}
