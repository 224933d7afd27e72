package io.leme.controllers.device;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.EventRecorder;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.ObjectIndex;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.placement.DeviceClaims;
import java.util.Optional;

/// Creates the claims of a pod from their templates, and names them in its status. For a pod that
/// was bound without the scheduler, it reserves those that are allocated.
///
/// Threads: any.
final class PodClaimSync {
    static final String ACCOUNT = "resource-claim-controller";
    static final ObjectIndex PODS_BY_CLAIM =
            new ObjectIndex(
                    pod -> DeviceClaims.of(pod).stream().map(NamespacedName::path).toList());

    private static final ApiKind TEMPLATE =
            ApiKind.v1(DeviceClaims.GROUP, "ResourceClaimTemplate", "resourceclaimtemplates");
    private static final String TEMPLATE_NAME = "resourceClaimTemplateName";
    private static final String ENTRY_ANNOTATION = "resource.kubernetes.io/pod-claim-name";
    private static final int MAX_PREFIX_CHARS = 57;

    private final ApiClient client;
    private final EventRecorder events;
    private final Informer pods;
    private final Informer claims;
    private final Informer templates;

    PodClaimSync(ControllerContext context, Controller controller) {
        this.client = context.clientOf(ACCOUNT);
        this.events = context.events(client, "resource_claim");
        this.pods = context.informer(ApiKind.POD);
        this.claims = context.informer(DeviceClaims.CLAIM);
        this.templates =
                context.follow(
                        TEMPLATE,
                        change ->
                                pods.in(change.object().namespace()).stream()
                                        .filter(pod -> pod.spec().has("resourceClaims"))
                                        .forEach(pod -> controller.enqueue(pod.key())));
    }

    /// A pod that has ended gets no claims, because those that it had are deleted.
    void sync(NamespacedName key) {
        pods.get(key)
                .filter(pod -> pod.asPod().isActive())
                .ifPresent(pod -> {
                    createClaims(pod);
                    if (pod.asPod().isScheduled()) {
                        reserveClaims(pod);
                    }
                });
    }

    private void createClaims(KubeObject pod) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        ArrayNode statuses = patch.putObject("status").putArray("resourceClaimStatuses");
        for (JsonNode entry : pod.spec().path("resourceClaims")) {
            if (needsClaim(pod, entry)) {
                Optional<KubeObject> claim = unnamed(pod, entry).or(() -> create(pod, entry));
                if (claim.isEmpty()) {
                    return;
                }
                statuses.addObject()
                        .put("name", entry.path("name").asText())
                        .put("resourceClaimName", claim.get().name());
            }
        }
        if (!statuses.isEmpty()) {
            client.patchIfPresent(pod, "status", patch);
        }
    }

    private boolean needsClaim(KubeObject pod, JsonNode entry) {
        return entry.has(TEMPLATE_NAME)
                && (DeviceClaims.awaitsClaim(pod, entry)
                        || DeviceClaims.nameOf(pod, entry)
                                .filter(name -> !owns(pod, name))
                                .isPresent());
    }

    /// Asks the server too, because the informer of pods may be ahead of that of claims.
    private boolean owns(KubeObject pod, String name) {
        var key = new NamespacedName(pod.namespace(), name);
        return claims.get(key)
                .or(() -> client.find(DeviceClaims.CLAIM, key))
                .filter(claim -> claim.isControlledBy(pod))
                .isPresent();
    }

    /// A claim that an earlier sync has created, but has not named in the status.
    private Optional<KubeObject> unnamed(KubeObject pod, JsonNode entry) {
        return claims.controlledBy(pod).stream()
                .filter(claim ->
                        claim.annotation(ENTRY_ANNOTATION)
                                .equals(Optional.of(entry.path("name").asText())))
                .findFirst();
    }

    /// Empty if the template is missing; its creation enqueues the pod.
    private Optional<KubeObject> create(KubeObject pod, JsonNode entry) {
        String name = entry.path(TEMPLATE_NAME).asText();
        var key = new NamespacedName(pod.namespace(), name);
        Optional<KubeObject> template = templates.get(key);
        if (template.isEmpty()) {
            report(
                    pod,
                    entry,
                    ("resource claim template \"%s\":"
                                    + " resourceclaimtemplate.resource.k8s.io \"%s\" not found")
                            .formatted(name, name));
            return Optional.empty();
        }
        ObjectNode claim =
                DeviceClaims.CLAIM.newObject(
                        pod.namespace(), "", template.get().spec(), "labels", "annotations");
        ObjectMeta meta = ObjectMeta.of(claim);
        meta.set("generateName", prefix(pod.name(), entry.path("name").asText()));
        meta.writable().withObjectProperty("annotations").set(ENTRY_ANNOTATION, entry.path("name"));
        meta.writable()
                .putArray("ownerReferences")
                .add(pod.reference().asController().without("blockOwnerDeletion"));
        try {
            return Optional.of(client.create(DeviceClaims.CLAIM, claim));
        } catch (ApiException refused) {
            report(pod, entry, "create ResourceClaim : " + refused.getMessage());
            throw refused;
        }
    }

    /// The `generateName` of a claim. If it is too long, the names of the pod and of the entry are
    /// shortened in proportion, so that each stays recognizable.
    private static String prefix(String pod, String entry) {
        String whole = pod + "-" + entry + "-";
        return whole.length() <= MAX_PREFIX_CHARS
                ? whole
                : pod.substring(0, pod.length() * MAX_PREFIX_CHARS / whole.length())
                        + "-"
                        + entry.substring(0, entry.length() * MAX_PREFIX_CHARS / whole.length());
    }

    private void report(KubeObject pod, JsonNode entry, String problem) {
        events.warning(
                pod,
                "FailedResourceClaimCreation",
                "PodResourceClaim " + entry.path("name").asText() + ": " + problem);
    }

    private void reserveClaims(KubeObject pod) {
        for (JsonNode entry : pod.spec().path("resourceClaims")) {
            DeviceClaims.nameOf(pod, entry)
                    .flatMap(name -> claims.get(pod.namespace(), name))
                    .filter(claim -> !entry.has(TEMPLATE_NAME) || claim.isControlledBy(pod))
                    .filter(claim ->
                            DeviceClaims.isAllocated(claim)
                                    && !DeviceClaims.isReservedFor(claim, pod))
                    .ifPresent(claim ->
                            client.updateStatus(claim, DeviceClaims.reservedFor(claim, pod)));
        }
    }
}
