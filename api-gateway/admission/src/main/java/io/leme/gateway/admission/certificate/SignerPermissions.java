package io.leme.gateway.admission.certificate;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.RequesterPermissions;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.GoText;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/// Lets a signing request be approved or signed only by users who may do so for its signer: they
/// need the verb `approve` or `sign` on the resource `signers` with its name, or with `DOMAIN/*`.
/// These are the plugins `CertificateApproval` and `CertificateSigning` of kube-apiserver.
public final class SignerPermissions implements AdmissionPlugin {
    static final GroupResource REQUESTS =
            new GroupResource("certificates.k8s.io", "certificatesigningrequests");
    private static final GroupResource SIGNERS =
            new GroupResource("certificates.k8s.io", "signers");

    private final RequesterPermissions permissions;
    private final String subresource;
    private final String verb;
    private final BiPredicate<ObjectNode, ObjectNode> relevant;

    private SignerPermissions(
            RequesterPermissions permissions,
            String subresource,
            String verb,
            BiPredicate<ObjectNode, ObjectNode> relevant) {
        this.permissions = permissions;
        this.subresource = subresource;
        this.verb = verb;
        this.relevant = relevant;
    }

    public static SignerPermissions ofApproval(RequesterPermissions permissions) {
        return new SignerPermissions(permissions, "approval", "approve", (_, _) -> true);
    }

    /// Changes of the status that concern neither the certificate nor the conditions are free.
    public static SignerPermissions ofSigning(RequesterPermissions permissions) {
        return new SignerPermissions(
                permissions,
                "status",
                "sign",
                (before, after) ->
                        Stream.of("/status/certificate", "/status/conditions")
                                .anyMatch(field -> !before.at(field).equals(after.at(field))));
    }

    @Override
    public void validate(AdmissionRequest request) {
        ObjectNode before = request.oldObject();
        ObjectNode after = request.object();
        if (before == null
                || after == null
                || !request.subresource().equals(subresource)
                || !request.resource().groupResource().equals(REQUESTS)
                || !relevant.test(before, after)) {
            return;
        }
        String signer = before.at("/spec/signerName").asText("");
        if (!allows(permissions, request.requester(), verb, signer)) {
            throw request.forbidden(
                    "user not permitted to %s requests with signerName %s"
                            .formatted(verb, GoText.quoted(signer)));
        }
    }

    static boolean allows(RequesterPermissions permissions, User user, String verb, String signer) {
        String domain = signer.substring(0, Math.max(0, signer.indexOf('/')));
        return Stream.of(signer, domain + "/*")
                .anyMatch(name ->
                        permissions.allow(user, verb, SIGNERS, "", new NamespacedName("", name)));
    }
}
