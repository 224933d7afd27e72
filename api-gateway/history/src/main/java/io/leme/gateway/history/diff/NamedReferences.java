package io.leme.gateway.history.diff;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.admission.pod.PodReferences;
import io.leme.machinery.meta.GroupKind;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the objects that an object refers to by name.
final class NamedReferences {
    private static final GroupKind SECRET = new GroupKind("", "Secret");
    private static final GroupKind SERVICE = new GroupKind("", "Service");
    private static final GroupKind NODE = new GroupKind("", "Node");
    private static final GroupKind STORAGE_CLASS = new GroupKind("storage.k8s.io", "StorageClass");
    private static final Pattern ACCOUNT_USER =
            Pattern.compile("system:serviceaccount:([^:]+):(.+)");
    private static final String ACCOUNT_GROUP = "system:serviceaccounts:";

    private final JsonNode object;
    private final String namespace;
    private final Map<Referent, Use> found = new LinkedHashMap<>();

    /// What an object does with another one.
    enum Use {
        NEEDS,
        /// Gives it rights or traffic, which a new object of its name would get.
        TRUSTS,
        /// Makes the API server call it, so that requests of others depend on it.
        CALLS
    }

    private NamedReferences(JsonNode object) {
        this.object = object;
        this.namespace = object.at("/metadata/namespace").asText("");
    }

    static Map<Referent, Use> of(GroupKind kind, JsonNode object) {
        var references = new NamedReferences(object);
        references.collect(kind);
        return references.found;
    }

    private void collect(GroupKind kind) {
        // Most workloads have their template there, also custom ones.
        pod(object.at("/spec/template"));
        switch (kind.toString()) {
            case "Pod" -> pod(object);
            case "PodTemplate" -> pod(object.path("template"));
            case "CronJob.batch" -> pod(object.at("/spec/jobTemplate/spec/template"));
            case "StatefulSet.apps" -> {
                needs(SERVICE, object, "spec.serviceName");
                needs(STORAGE_CLASS, object, "spec.volumeClaimTemplates.spec.storageClassName");
            }
            case "ServiceAccount" -> needs(SECRET, object, "secrets", "imagePullSecrets");
            case "PersistentVolumeClaim" -> {
                needs(STORAGE_CLASS, object, "spec.storageClassName");
                typed(Use.NEEDS, "spec.dataSource", "spec.dataSourceRef");
            }
            case "PersistentVolume" ->
                    needs(
                            SECRET,
                            object,
                            "spec.csi.nodeStageSecretRef",
                            "spec.csi.nodePublishSecretRef",
                            "spec.csi.controllerPublishSecretRef");
            case "VolumeAttachment.storage.k8s.io" -> {
                needs(NODE, object, "spec.nodeName");
                needs(
                        new GroupKind("", "PersistentVolume"),
                        object,
                        "spec.source.persistentVolumeName");
            }
            case "Endpoints" -> typed(Use.TRUSTS, "subsets.addresses.targetRef");
            case "EndpointSlice.discovery.k8s.io" -> typed(Use.TRUSTS, "endpoints.targetRef");
            case "HorizontalPodAutoscaler.autoscaling" -> typed(Use.NEEDS, "spec.scaleTargetRef");
            case "Ingress.networking.k8s.io" -> {
                needs(
                        SERVICE,
                        object,
                        "spec.defaultBackend.service",
                        "spec.rules.http.paths.backend.service");
                needs(SECRET, object, "spec.tls.secretName");
                needs(new GroupKind(kind.group(), "IngressClass"), object, "spec.ingressClassName");
            }
            case "RoleBinding.rbac.authorization.k8s.io",
                    "ClusterRoleBinding.rbac.authorization.k8s.io" -> {
                typed(Use.NEEDS, "roleRef");
                object.path("subjects").forEach(this::subject);
            }
            default -> collectOfExtension(kind);
        }
    }

    private void collectOfExtension(GroupKind kind) {
        switch (kind.toString()) {
            case "ValidatingAdmissionPolicyBinding.admissionregistration.k8s.io",
                    "MutatingAdmissionPolicyBinding.admissionregistration.k8s.io" ->
                    needs(
                            new GroupKind(kind.group(), kind.kind().replace("Binding", "")),
                            object,
                            "spec.policyName");
            case "ValidatingWebhookConfiguration.admissionregistration.k8s.io",
                    "MutatingWebhookConfiguration.admissionregistration.k8s.io" ->
                    calls("webhooks.clientConfig.service");
            case "APIService.apiregistration.k8s.io" -> calls("spec.service");
            case "CustomResourceDefinition.apiextensions.k8s.io" ->
                    calls("spec.conversion.webhook.clientConfig.service");
            default -> {}
        }
    }

    private void pod(JsonNode pod) {
        JsonNode spec = pod.path("spec");
        if (!spec.path("containers").isArray()) {
            return;
        }
        needs(new GroupKind("", "ServiceAccount"), spec, "serviceAccountName");
        needs(NODE, spec, "nodeName");
        needs(new GroupKind("scheduling.k8s.io", "PriorityClass"), spec, "priorityClassName");
        needs(new GroupKind("node.k8s.io", "RuntimeClass"), spec, "runtimeClassName");
        needs(
                new GroupKind("", "PersistentVolumeClaim"),
                spec,
                "volumes.persistentVolumeClaim.claimName");
        needs(
                new GroupKind("resource.k8s.io", "ResourceClaim"),
                spec,
                "resourceClaims.resourceClaimName");
        needs(
                new GroupKind("resource.k8s.io", "ResourceClaimTemplate"),
                spec,
                "resourceClaims.resourceClaimTemplateName");
        var mounted = new PodReferences(pod);
        mounted.secrets().forEach(name -> add(Use.NEEDS, new Referent(SECRET, namespace, name)));
        mounted.configMaps()
                .forEach(name -> add(Use.NEEDS, Referent.core("ConfigMap", namespace, name)));
    }

    /// Service accounts can also be named as users, and those of a namespace as a group.
    private void subject(JsonNode subject) {
        String name = subject.path("name").asText("");
        var user = ACCOUNT_USER.matcher(name);
        if (subject.path("kind").asText().equals("ServiceAccount")) {
            add(Use.TRUSTS, Referent.of(subject, namespace));
        } else if (user.matches()) {
            add(Use.TRUSTS, Referent.core("ServiceAccount", user.group(1), user.group(2)));
        } else if (name.startsWith(ACCOUNT_GROUP)) {
            add(Use.TRUSTS, Referent.core("Namespace", "", name.substring(ACCOUNT_GROUP.length())));
        }
    }

    private void needs(GroupKind kind, JsonNode root, String... paths) {
        values(root, paths).forEach(each -> add(Use.NEEDS, referent(kind, each)));
    }

    private void calls(String path) {
        values(object, path).forEach(each -> add(Use.CALLS, referent(SERVICE, each)));
    }

    /// For references that say their kind.
    private void typed(Use use, String... paths) {
        values(object, paths).forEach(each -> add(use, Referent.of(each, namespace)));
    }

    /// @param reference a name, or an object that has one
    private Referent referent(GroupKind kind, JsonNode reference) {
        return new Referent(
                kind,
                reference.path("namespace").asText(namespace),
                (reference.isObject() ? reference.path("name") : reference).asText(""));
    }

    private void add(Use use, Referent referent) {
        if (referent.name().isEmpty()) {
            return;
        }
        found.put(referent, use);
        if (!referent.namespace().equals(namespace) && !referent.namespace().isEmpty()) {
            found.put(Referent.core("Namespace", "", referent.namespace()), Use.TRUSTS);
        }
    }

    /// A list on a path stands for each of its elements.
    private static Stream<JsonNode> values(JsonNode root, String... paths) {
        return Stream.of(paths)
                .flatMap(path -> {
                    Stream<JsonNode> values = Stream.of(root);
                    for (String field : path.split("\\.", -1)) {
                        values =
                                values.map(each -> each.path(field))
                                        .flatMap(each ->
                                                each.isArray()
                                                        ? each.valueStream()
                                                        : Stream.of(each));
                    }
                    return values;
                });
    }
}
