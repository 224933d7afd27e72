package io.leme.controllers.certificate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.pki.PkiException;
import java.util.List;
import java.util.Optional;

/// Approves a kubelet's request for a client certificate if the requester may create the
/// subresource `nodeclient`, or `selfnodeclient` for a certificate in its own name.
public record CsrApprover(Informer requests, ApiClient client) {
    private static final ApiKind ACCESS_REVIEW =
            ApiKind.v1("authorization.k8s.io", "SubjectAccessReview", "subjectaccessreviews");

    public static void register(ControllerContext context) {
        ApiClient client = context.clientOf(Csr.ACCOUNT);
        var self = new CsrApprover(context.informer(ApiKind.SIGNING_REQUEST), client);
        context.controller("csr-approver", 2, self::sync).watch(self.requests);
    }

    private void sync(NamespacedName key) {
        requests.get(key)
                .map(Csr::new)
                .filter(csr -> !csr.is(Csr.APPROVED) && !csr.is(Csr.DENIED) && !csr.isIssued())
                .ifPresent(csr -> nodeUser(csr).ifPresent(user -> decide(csr, user)));
    }

    /// The user that a valid request of a kubelet is for; empty for any other request.
    private static Optional<String> nodeUser(Csr csr) {
        try {
            return csr.signer()
                    .filter(BuiltInSigner.KUBELET_CLIENT::equals)
                    .map(_ -> csr.request())
                    .filter(request ->
                            BuiltInSigner.KUBELET_CLIENT.problem(request, csr.usages()).isEmpty())
                    .map(request -> request.subject().commonName());
        } catch (PkiException _) {
            return Optional.empty();
        }
    }

    private void decide(Csr csr, String nodeUser) {
        boolean ownName = csr.object().spec().path("username").asText().equals(nodeUser);
        if (ownName && isAllowed(csr, "selfnodeclient")) {
            approve(csr, "self kubelet");
        } else if (isAllowed(csr, "nodeclient")) {
            approve(csr, "kubelet");
        } else {
            // The failure makes the controller ask again, since the right may be granted later.
            throw ApiErrors.of(
                    StatusReason.FORBIDDEN, "the requester has no right to an automatic approval");
        }
    }

    private boolean isAllowed(Csr csr, String subresource) {
        JsonNode requester = csr.object().spec();
        ObjectNode review = ACCESS_REVIEW.newObject("", "");
        ObjectNode spec = review.putObject("spec").put("user", requester.path("username").asText());
        for (String field : List.of("uid", "groups", "extra")) {
            if (requester.has(field)) {
                spec.set(field, requester.get(field));
            }
        }
        spec.putObject("resourceAttributes")
                .put("verb", "create")
                .put("group", ApiKind.SIGNING_REQUEST.group())
                .put("version", "*")
                .put("resource", ApiKind.SIGNING_REQUEST.resource())
                .put("subresource", subresource);
        return client.send(new ApiRequest.Create(ACCESS_REVIEW, review))
                .at("/status/allowed")
                .asBoolean();
    }

    private void approve(Csr csr, String whose) {
        String message =
                "Auto approving " + whose + " client certificate after SubjectAccessReview.";
        ObjectNode approved =
                csr.object()
                        .copy()
                        .set("status", csr.statusWith(Csr.APPROVED, "AutoApproved", message));
        client.send(
                new ApiRequest.Update(
                        ApiKind.SIGNING_REQUEST, csr.object().key(), "approval", approved));
    }
}
