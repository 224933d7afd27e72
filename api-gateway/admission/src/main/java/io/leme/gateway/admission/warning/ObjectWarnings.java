package io.leme.gateway.admission.warning;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.pod.PodAdmission;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.format.Quantity;
import io.leme.machinery.meta.status.GoText;
import io.leme.machinery.view.ReclaimPolicy;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/// Adds warnings to creates and updates. Updates of pods are skipped, because they are frequent and
/// come from programs.
public final class ObjectWarnings implements AdmissionPlugin {
    private static final String STORAGE_CLASS = "volume.beta.kubernetes.io/storage-class";
    private static final String INGRESS_CLASS = "kubernetes.io/ingress.class";
    private static final String MOUNTABLE = "kubernetes.io/enforce-mountable-secrets";

    @Override
    public void validate(AdmissionRequest request) {
        ObjectNode object = request.object();
        if (object == null
                || !request.subresource().isEmpty()
                || request.requester().equals(User.GATEWAY)) {
            return;
        }
        ObjectNode old = request.oldObject();
        Consumer<String> warnings = request.warnings();
        GroupResource resource = request.resource().groupResource();
        String name = resource.toString();
        if (old == null) {
            created(name, object, warnings);
        }
        String template = PodAdmission.templatePointer(resource);
        if (template != null
                && !template.isEmpty()
                && (old == null || !object.at(template).equals(old.at(template)))) {
            new PodWarnings(template.substring(1).replace('/', '.') + ".", warnings)
                    .about(object.at(template));
        }
        switch (name) {
            case "services" -> ServiceWarnings.about(object, warnings);
            case "persistentvolumeclaims" -> {
                storageClass(object, warnings);
                PodWarnings.fractionalBytes(
                        "spec.resources.requests", object.at("/spec/resources/requests"), warnings);
            }
            case "persistentvolumes" -> volume(object, warnings);
            case "secrets" -> secret(object, warnings);
            case "customresourcedefinitions.apiextensions.k8s.io" ->
                    DefinitionWarnings.about(object, old, warnings);
            case "resourceslices.resource.k8s.io" ->
                    driver(object.at("/spec/driver").asText(""), warnings);
            case "nodes" -> {
                if (object.path("spec").has("externalID")) {
                    warnings.accept(
                            "spec.externalID: this field is deprecated, and is unused by"
                                    + " Kubernetes");
                }
            }
            case "serviceaccounts" -> {
                if (annotations(object).has(MOUNTABLE)
                        && (old == null || !annotations(old).has(MOUNTABLE))) {
                    warnings.accept(
                            "metadata.annotations["
                                    + MOUNTABLE
                                    + "]: deprecated in v1.32+; prefer separate namespaces to"
                                    + " isolate access to mounted secrets");
                }
            }
            default -> {
                // Other kinds are warned of only when they are new.
            }
        }
    }

    private static void created(String resource, ObjectNode object, Consumer<String> warnings) {
        JsonNode spec = object.path("spec");
        switch (resource) {
            case "pods" -> {
                hostName(object, "the Pod's hostname", warnings);
                new PodWarnings("", warnings).about(object);
            }
            case "deployments.apps",
                    "replicasets.apps",
                    "replicationcontrollers",
                    "jobs.batch",
                    "cronjobs.batch" ->
                    hostName(object, "Pod names and hostnames", warnings);
            case "statefulsets.apps" -> {
                if (spec.path("revisionHistoryLimit").asInt() < 0) {
                    warnings.accept(
                            "spec.revisionHistoryLimit: a negative value retains all historical"
                                    + " revisions; a value >= 0 is recommended");
                }
            }
            case "endpointslices.discovery.k8s.io" -> {
                if (object.path("addressType").asText().equals("FQDN")) {
                    warnings.accept("spec.addressType: FQDN endpoints are deprecated");
                }
            }
            case "csidrivers.storage.k8s.io" -> {
                if (spec.has("tokenRequests") && !spec.has("serviceAccountTokenInSecrets")) {
                    warnings.accept(
                            "spec.serviceAccountTokenInSecrets is unset; if supported by this"
                                    + " CSI driver, set to true to prevent possible logging of"
                                    + " tokens in volume attributes");
                }
            }
            case "ingresses.networking.k8s.io" -> ingress(object, warnings);
            case "resourcequotas" -> quota(spec.path("hard"), warnings);
            default -> {
                // There is nothing to warn of.
            }
        }
    }

    private static void driver(String name, Consumer<String> warnings) {
        if (!name.equals(name.toLowerCase(Locale.ROOT))) {
            warnings.accept(
                    "spec.driver: driver names should be lowercase; "
                            + GoText.quoted(name)
                            + " contains uppercase characters");
        }
    }

    private static void hostName(ObjectNode object, String use, Consumer<String> warnings) {
        List<String> problems = NameRules.dnsLabel(ObjectMeta.of(object).name());
        if (!problems.isEmpty()) {
            warnings.accept(
                    ("metadata.name: this is used in %s, which can result in surprising behavior;"
                                    + " a DNS label is recommended: [%s]")
                            .formatted(use, String.join(" ", problems)));
        }
    }

    private static void quota(JsonNode hard, Consumer<String> warnings) {
        for (String resource : List.of("cpu", "memory", "ephemeral-storage")) {
            String name = hard.has("requests." + resource) ? "requests." + resource : resource;
            String request = hard.path(name).asText();
            String limit = hard.path("limits." + resource).asText();
            if (Quantity.amount(request)
                            .flatMap(asked -> Quantity.amount(limit).map(asked::compareTo))
                            .orElse(0)
                    > 0) {
                warnings.accept(
                        "ResourceQuota %s (%s) should be less than limits.%s (%s)"
                                .formatted(name, request, resource, limit));
            }
        }
    }

    private static void secret(ObjectNode secret, Consumer<String> warnings) {
        if (!secret.path("type").asText().equals("kubernetes.io/tls")) {
            return;
        }
        if (!isPem(secret.at("/data/tls.crt"))) {
            warnings.accept("tls: failed to find any PEM data in certificate input");
        } else if (!isPem(secret.at("/data/tls.key"))) {
            warnings.accept("tls: failed to find any PEM data in key input");
        }
    }

    private static boolean isPem(JsonNode base64) {
        return new String(
                        Base64.getMimeDecoder().decode(base64.asText()),
                        StandardCharsets.ISO_8859_1)
                .contains("-----BEGIN ");
    }

    private static void ingress(ObjectNode ingress, Consumer<String> warnings) {
        if (!ingress.path("spec").has("ingressClassName")
                && annotations(ingress).has(INGRESS_CLASS)) {
            warnings.accept(
                    "annotation \""
                            + INGRESS_CLASS
                            + "\" is deprecated, please use 'spec.ingressClassName' instead");
        }
    }

    private static void volume(ObjectNode volume, Consumer<String> warnings) {
        storageClass(volume, warnings);
        JsonNode spec = volume.path("spec");
        if (ReclaimPolicy.RECYCLE.is(spec.path("persistentVolumeReclaimPolicy"))) {
            warnings.accept(
                    "spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated."
                            + " Instead, the recommended approach is to use dynamic provisioning.");
        }
        DeprecatedLabels.inTerms(
                "spec.nodeAffinity.required.nodeSelectorTerms",
                spec.at("/nodeAffinity/required/nodeSelectorTerms"),
                warnings);
    }

    private static void storageClass(ObjectNode object, Consumer<String> warnings) {
        if (annotations(object).has(STORAGE_CLASS)) {
            warnings.accept(
                    "metadata.annotations["
                            + STORAGE_CLASS
                            + "]: deprecated since v1.8; use \"storageClassName\" attribute"
                            + " instead");
        }
    }

    private static JsonNode annotations(ObjectNode object) {
        return object.path("metadata").path("annotations");
    }
}
