package io.leme.gateway.admission.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.admission.pod.PodAdmission;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.GoText;
import io.leme.machinery.view.PodView;

/// A kubelet's rights to pods: create mirror pods, which represent its static pods and get nothing
/// from the API, and report on and delete the pods of its node.
record KubeletPods(ObjectLookup objects, TokenAudiences audiences) {
    void check(KubeletRequest request) {
        switch (request.request().subresource()) {
            case "" -> checkPod(request);
            case "status" -> checkStatus(request);
            case "eviction" -> checkEviction(request);
            default ->
                    throw request.refusal(
                            "unexpected pod subresource "
                                    + GoText.quoted(request.request().subresource())
                                    + ", only 'status' and 'eviction' are allowed");
        }
    }

    private void checkPod(KubeletRequest request) {
        switch (request.request().operation()) {
            case CREATE -> {
                checkMirrorPod(request);
                new MirrorPodReferences(request).requireNone();
            }
            case DELETE -> {
                if (!isOnNode(request, request.before())) {
                    throw request.nodeRefusal(
                            "can only delete pods with spec.nodeName set to itself");
                }
            }
            case UPDATE, CONNECT ->
                    throw request.refusal(
                            "unexpected operation \"UPDATE\", node %s can only create and delete"
                                            .formatted(GoText.quoted(request.node()))
                                    + " mirror pods");
        }
    }

    private void checkEviction(KubeletRequest request) {
        if (!isOnNode(request, pod(request, request.request().name()))) {
            throw request.refusal(
                    "node %s can only evict pods with spec.nodeName set to itself"
                            .formatted(request.node()));
        }
    }

    private void checkMirrorPod(KubeletRequest request) {
        JsonNode pod = request.after();
        if (!PodAdmission.isMirror(pod)) {
            throw request.refusal(
                    "pod does not have %s annotation, node %s can only create mirror pods"
                            .formatted(
                                    GoText.quoted(PodAdmission.MIRROR),
                                    GoText.quoted(request.node())));
        }
        if (!isOnNode(request, pod)) {
            throw request.nodeRefusal("can only create pods with spec.nodeName set to itself");
        }
        JsonNode owners = pod.at("/metadata/ownerReferences");
        if (owners.size() > 1) {
            throw request.nodeRefusal(
                    "can only create pods with a single owner reference set to itself");
        }
        JsonNode owner = owners.path(0);
        if (!owner.path("apiVersion").asText("").equals("v1")
                || !owner.path("kind").asText("").equals("Node")
                || !owner.path("name").asText("").equals(request.node())) {
            throw request.nodeRefusal("can only create pods with an owner reference set to itself");
        }
        if (!owner.path("controller").asBoolean(false)) {
            throw request.nodeRefusal(
                    "can only create pods with a controller owner reference set to itself");
        }
        if (owner.path("blockOwnerDeletion").asBoolean(false)) {
            throw request.nodeRefusal("must not set blockOwnerDeletion on an owner reference");
        }
        String uid = owner.path("uid").asText("");
        String present =
                objects.node(request.node())
                        .orElseThrow(() ->
                                ApiErrors.notFound(
                                        ObjectLookup.NODES.groupResource(), request.node()))
                        .at("/metadata/uid")
                        .asText("");
        if (!uid.equals(present)) {
            throw request.refusal(
                    "node %s UID mismatch: expected %s got %s"
                            .formatted(request.node(), uid, present));
        }
    }

    private static void checkStatus(KubeletRequest request) {
        if (!isOnNode(request, request.before())) {
            throw request.nodeRefusal(
                    "can only update pod status for pods with spec.nodeName set to itself");
        }
        if (request.changes("/metadata/labels")) {
            throw request.nodeRefusal("cannot update labels through pod status");
        }
        if (request.changes("/status/resourceClaimStatuses")) {
            throw request.nodeRefusal("cannot update resource claim statues");
        }
        if (request.changes("/status/extendedResourceClaimStatus")) {
            throw request.nodeRefusal("cannot update extended resource claim status");
        }
        if (request.changes("/status/nodeAllocatableResourceClaimStatuses")) {
            throw request.nodeRefusal("cannot update node allocatable resource claim statuses");
        }
    }

    /// A kubelet gets tokens only for the pods of its node.
    ///
    /// @param request for a token of a service account
    void checkToken(KubeletRequest request) {
        JsonNode bound = request.after().at("/spec/boundObjectRef");
        String name = bound.path("name").asText("");
        String uid = bound.path("uid").asText("");
        if (!bound.path("apiVersion").asText("").equals("v1")
                || !bound.path("kind").asText("").equals("Pod")
                || name.isEmpty()) {
            throw request.refusal("node requested token not bound to a pod");
        }
        if (uid.isEmpty()) {
            throw request.refusal("node requested token with a pod binding without a uid");
        }
        JsonNode pod = pod(request, name);
        if (!pod.at("/metadata/uid").asText("").equals(uid)) {
            throw request.refusal(
                    "the UID in the bound object reference (%s) does not match the UID in record."
                                    .formatted(uid)
                            + " The object might have been deleted and then recreated");
        }
        if (!isOnNode(request, pod)) {
            throw request.refusal(
                    "node requested token bound to a pod scheduled on a different node");
        }
        audiences.check(request, pod);
    }

    private JsonNode pod(KubeletRequest request, String name) {
        return objects.find(
                        ObjectLookup.PODS, new NamespacedName(request.request().namespace(), name))
                .orElseThrow(() -> ApiErrors.notFound(ObjectLookup.PODS.groupResource(), name));
    }

    private static boolean isOnNode(KubeletRequest request, JsonNode pod) {
        return new PodView(pod).nodeName().equals(request.node());
    }
}
