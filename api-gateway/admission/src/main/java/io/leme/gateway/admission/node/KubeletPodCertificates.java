package io.leme.gateway.admission.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.admission.PermissionCheck;
import io.leme.gateway.admission.pod.PodAdmission;
import io.leme.gateway.admission.pod.PodReferences;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.GoText;
import io.leme.machinery.view.PodView;
import java.util.Optional;

/// Limits the certificates that a kubelet requests to the identities of the pods on its node, and
/// to the signers that their volumes name. A role can allow more signers. Signers rely on this:
/// they certify the names in a request without looking at the pod.
record KubeletPodCertificates(ObjectLookup objects, PermissionCheck permissions) {
    private static final String VERB = "request-serviceaccounts-podcertificate-signer";
    private static final GroupVersionResource ACCOUNTS =
            new GroupVersionResource("", "v1", "serviceaccounts");

    void check(KubeletRequest request) {
        if (!request.is(AdmissionRequest.Operation.CREATE)) {
            throw request.refusal("unexpected operation " + request.request().operation());
        }
        String node = spec(request, "nodeName");
        if (!node.equals(request.node())) {
            throw request.refusal(
                    "PodCertificateRequest.Spec.NodeName=%s, which is not the requesting node %s"
                            .formatted(GoText.quoted(node), GoText.quoted(request.node())));
        }
        requireUid(
                request,
                "nodeUID",
                find(ObjectLookup.NODES, "node", "", node),
                "names node UID %s, inconsistent with the running node (%s)");
        String namespace = request.request().namespace();
        JsonNode pod = find(ObjectLookup.PODS, "pod", namespace, spec(request, "podName"));
        requireUid(
                request, "podUID", pod, "contains pod UID (%s) which differs from running pod %s");
        checkPod(request, pod);
        requireUid(
                request,
                "serviceAccountUID",
                find(ACCOUNTS, "service account", namespace, spec(request, "serviceAccountName")),
                "names service account UID %s, which differs from the running service"
                        + " account (%s)");
        checkSigner(request, pod);
    }

    private static void checkPod(KubeletRequest request, JsonNode pod) {
        var view = new PodView(pod);
        if (!view.nodeName().equals(request.node())) {
            throw request.refusal(
                    "pod %s is not running on node %s named in the PodCertificateRequest"
                            .formatted(podName(request), GoText.quoted(request.node())));
        }
        if (PodAdmission.isMirror(pod)) {
            throw request.refusal("pod " + podName(request) + " is a mirror pod");
        }
        String account = spec(request, "serviceAccountName");
        if (!account.equals(view.serviceAccountName())) {
            throw request.refusal(
                    ("PodCertificateRequest for pod %s contains serviceAccountName (%s)"
                                    + " that differs from running pod (%s)")
                            .formatted(
                                    podName(request),
                                    GoText.quoted(account),
                                    GoText.quoted(view.serviceAccountName())));
        }
    }

    private void checkSigner(KubeletRequest request, JsonNode pod) {
        String signer = spec(request, "signerName");
        boolean mounted =
                new PodReferences(pod)
                        .projections()
                        .map(source -> source.at("/podCertificate/signerName"))
                        .anyMatch(name -> name.isTextual() && name.asText().equals(signer));
        // In a role a slash would begin a subresource.
        var access =
                new PermissionCheck.ResourceAccess(
                        VERB,
                        "certificates.k8s.io",
                        signer.replace('/', ':'),
                        "",
                        request.request().namespace(),
                        spec(request, "serviceAccountName"));
        if (!mounted && !permissions.onResource(request.request().requester(), access).allowed()) {
            throw request.refusal(
                    "pod %s does not mount a podCertificate projected volume for signer %s"
                            .formatted(podName(request), GoText.quoted(signer)));
        }
    }

    /// The cache may be behind, so the answer is one after which a kubelet tries again.
    ///
    /// @param difference has `%s` for the uid in the request and for that of the object
    private static void requireUid(
            KubeletRequest request, String field, JsonNode object, String difference) {
        String asked = spec(request, field);
        String present = object.at("/metadata/uid").asText("");
        if (!asked.equals(present)) {
            throw ApiErrors.unknown(
                    "PodCertificateRequest for pod "
                            + podName(request)
                            + " "
                            + difference.formatted(GoText.quoted(asked), GoText.quoted(present)));
        }
    }

    /// @param name not yet validated
    private JsonNode find(
            GroupVersionResource resource, String noun, String namespace, String name) {
        boolean valid = NameRules.dnsSubdomain(name).isEmpty();
        return (valid
                        ? objects.find(resource, new NamespacedName(namespace, name))
                        : Optional.<ObjectNode>empty())
                .orElseThrow(() ->
                        ApiErrors.unknown(
                                ("while retrieving %s %s named in the"
                                                + " PodCertificateRequest: %s %s not found")
                                        .formatted(
                                                noun,
                                                quoted(namespace, name),
                                                noun.replace(" ", ""),
                                                GoText.quoted(name))));
    }

    private static String podName(KubeletRequest request) {
        return quoted(request.request().namespace(), spec(request, "podName"));
    }

    private static String quoted(String namespace, String name) {
        return GoText.quoted(namespace.isEmpty() ? name : namespace + "/" + name);
    }

    private static String spec(KubeletRequest request, String field) {
        return request.after().path("spec").path(field).asText("");
    }
}
