package io.leme.gateway.admission.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.AdmissionRequest.Operation;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.admission.PermissionCheck;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.GoText;
import io.leme.machinery.pki.CertificateRequest;
import io.leme.machinery.pki.PkiException;
import java.util.List;
import java.util.Set;

/// Limits each kubelet to its own node, the pods on it, and the objects that belong to it.
public final class NodeRestriction implements AdmissionPlugin {
    private static final Set<String> NODE_SIGNERS =
            Set.of("kubernetes.io/kube-apiserver-client-kubelet", "kubernetes.io/kubelet-serving");

    /// The fields that a kubelet reports about a volume claim that it has resized.
    private static final List<String> RESIZE_STATUS =
            List.of("capacity", "conditions", "allocatedResources", "allocatedResourceStatuses");

    private final KubeletPods pods;
    private final KubeletPodCertificates certificates;

    /// @param permissions of kubelets, for audiences and signers that their pods don't name
    public NodeRestriction(ObjectLookup objects, PermissionCheck permissions) {
        this.pods = new KubeletPods(objects, new TokenAudiences(objects, permissions));
        this.certificates = new KubeletPodCertificates(objects, permissions);
    }

    /// Before webhooks and validation, as in kube-apiserver.
    @Override
    public void mutate(AdmissionRequest request) {
        KubeletRequest.of(request).ifPresent(this::check);
    }

    private void check(KubeletRequest request) {
        switch (request.request().resource().groupResource().toString()) {
            case "pods" -> pods.check(request);
            case "nodes" -> checkNode(request);
            case "serviceaccounts" -> {
                if (request.request().subresource().equals("token")) {
                    pods.checkToken(request);
                }
            }
            case "persistentvolumeclaims" -> checkVolumeClaim(request);
            case "leases.coordination.k8s.io" -> checkLease(request);
            case "csinodes.storage.k8s.io" -> {
                if (!request.request().name().equals(request.node())) {
                    throw request.refusal(
                            "can only access CSINode with the same name as the requesting node");
                }
            }
            case "resourceslices.resource.k8s.io" -> checkResourceSlice(request);
            case "certificatesigningrequests.certificates.k8s.io" -> checkSigningRequest(request);
            case "podcertificaterequests.certificates.k8s.io" -> certificates.check(request);
            default -> {
                // Other objects are the business of authorization.
            }
        }
    }

    private static void checkNode(KubeletRequest request) {
        String name = request.request().name();
        if (!name.equals(request.node())) {
            throw request.nodeRefusal("is not allowed to modify node " + GoText.quoted(name));
        }
        if (request.is(Operation.CREATE)) {
            checkNewNode(request);
        } else if (request.is(Operation.UPDATE)) {
            checkNodeUpdate(request);
        }
    }

    private static void checkNewNode(KubeletRequest request) {
        if (setsConfigSource(request)) {
            throw request.nodeRefusal("is not allowed to create pods with a non-nil configSource");
        }
        String labels = forbiddenLabels(request);
        if (!labels.isEmpty()) {
            throw request.nodeRefusal("is not allowed to set the following labels: " + labels);
        }
    }

    private static void checkNodeUpdate(KubeletRequest request) {
        if (setsConfigSource(request)) {
            throw request.nodeRefusal(
                    "is not allowed to update configSource to a new non-nil configSource");
        }
        if (request.changes("/spec/taints")) {
            throw request.nodeRefusal("is not allowed to modify taints");
        }
        if (request.changes("/metadata/ownerReferences")) {
            throw request.nodeRefusal("is not allowed to modify ownerReferences");
        }
        String labels = forbiddenLabels(request);
        if (!labels.isEmpty()) {
            throw request.refusal("is not allowed to modify labels: " + labels);
        }
    }

    private static boolean setsConfigSource(KubeletRequest request) {
        JsonNode source = request.after().at("/spec/configSource");
        return source.isObject() && !source.equals(request.before().at("/spec/configSource"));
    }

    private static String forbiddenLabels(KubeletRequest request) {
        return String.join(
                ", ",
                KubeletLabels.forbiddenChanges(
                        request.before().at("/metadata/labels"),
                        request.after().at("/metadata/labels")));
    }

    private static void checkVolumeClaim(KubeletRequest request) {
        if (!request.is(Operation.UPDATE) || !request.request().subresource().equals("status")) {
            throw request.refusal("may only update PVC status");
        }
        if (!withoutResize(request.before()).equals(withoutResize(request.after()))) {
            throw request.nodeRefusal(
                    "is not allowed to update fields other than status.quantity and"
                            + " status.conditions");
        }
    }

    private static JsonNode withoutResize(JsonNode claim) {
        ObjectNode rest = claim.deepCopy();
        ObjectMeta.of(rest).writable().remove(List.of("resourceVersion", "managedFields"));
        rest.withObjectProperty("status").remove(RESIZE_STATUS);
        return rest;
    }

    private static void checkLease(KubeletRequest request) {
        if (!request.request().namespace().equals("kube-node-lease")) {
            throw request.refusal(
                    "can only access leases in the \"kube-node-lease\" system namespace");
        }
        if (!request.request().name().equals(request.node())) {
            throw request.refusal(
                    "can only access node lease with the same name as the requesting node");
        }
    }

    private static void checkResourceSlice(KubeletRequest request) {
        JsonNode slice = request.is(Operation.CREATE) ? request.after() : request.before();
        boolean own = slice.at("/spec/nodeName").asText("").equals(request.node());
        if (!own && !request.is(Operation.UPDATE)) {
            throw request.refusal(
                    "can only %s ResourceSlice with the same NodeName as the requesting node"
                            .formatted(request.is(Operation.CREATE) ? "create" : "delete"));
        }
    }

    /// A kubelet can only renew its own certificates.
    private static void checkSigningRequest(KubeletRequest request) {
        JsonNode object = request.after();
        if (!request.is(Operation.CREATE)
                || !NODE_SIGNERS.contains(object.at("/spec/signerName").asText(""))) {
            return;
        }
        String user = "system:node:" + request.node();
        try {
            if (!CertificateRequest.parse(object.at("/spec/request").asText(""))
                    .subject()
                    .commonName()
                    .equals(user)) {
                throw request.refusal("can only create a node CSR with CN=" + user);
            }
        } catch (PkiException unreadable) {
            throw request.refusal("unable to parse csr: " + unreadable.getMessage());
        }
    }
}
