package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.syntax.GoBoolean;
import io.leme.gateway.admission.pod.PodAdmission;
import io.leme.machinery.meta.status.ApiException;

/// The secrets that pods may use if their service account has the annotation
/// `kubernetes.io/enforce-mountable-secrets`: only those that the account lists.
record MountableSecrets(ObjectNode account, ObjectNode pod) {
    private static final String ANNOTATION = "kubernetes.io/enforce-mountable-secrets";

    static boolean areEnforcedBy(ObjectNode account) {
        return GoBoolean.parse(
                        account.path("metadata").path("annotations").path(ANNOTATION).asText(""))
                .orElse(false);
    }

    /// @throws ApiException Forbidden
    void checkNewPod() {
        for (JsonNode volume : pod.at("/spec/volumes")) {
            check("volume with", volume.at("/secret/secretName"));
        }
        checkContainers("initContainers", "init container");
        checkContainers("containers", "container");
        JsonNode pulled = pod.at("/spec/imagePullSecrets");
        for (int i = 0; i < pulled.size(); i++) {
            String name = pulled.get(i).path("name").asText("");
            if (!isListed("imagePullSecrets", name)) {
                throw refusal("imagePullSecrets[" + i + "].name", name, "imagePullSecret");
            }
        }
    }

    /// @throws ApiException Forbidden
    void checkEphemeralContainers() {
        checkContainers("ephemeralContainers", "ephemeral container");
    }

    private void checkContainers(String list, String label) {
        for (JsonNode container : pod.path("spec").path(list)) {
            String user = label + " " + container.path("name").asText("");
            for (JsonNode variable : container.path("env")) {
                check(
                        user + " with envVar " + variable.path("name").asText("") + " referencing",
                        variable.at("/valueFrom/secretKeyRef/name"));
            }
            for (JsonNode source : container.path("envFrom")) {
                check(user + " with envFrom referencing", source.at("/secretRef/name"));
            }
        }
    }

    private void check(String user, JsonNode secret) {
        if (secret.isTextual() && !isListed("secrets", secret.asText())) {
            throw refusal(user + " secret.secretName", secret.asText(), "secret");
        }
    }

    private boolean isListed(String list, String name) {
        return account.path(list)
                .valueStream()
                .anyMatch(each -> each.path("name").asText("").equals(name));
    }

    private ApiException refusal(String field, String name, String type) {
        return PodAdmission.forbidden(
                pod,
                "%s=\"%s\" is not allowed because service account %s does not reference that %s"
                        .formatted(
                                field, name, pod.at("/spec/serviceAccountName").asText(""), type));
    }
}
