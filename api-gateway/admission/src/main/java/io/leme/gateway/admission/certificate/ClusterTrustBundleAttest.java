package io.leme.gateway.admission.certificate;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.RequesterPermissions;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.GoText;
import java.util.List;

/// Lets the trust bundles of a signer be written only by users with the verb `attest` for that
/// signer, because pods trust every certificate in them.
public record ClusterTrustBundleAttest(RequesterPermissions permissions)
        implements AdmissionPlugin {
    private static final GroupResource BUNDLES =
            new GroupResource("certificates.k8s.io", "clustertrustbundles");

    @Override
    public void validate(AdmissionRequest request) {
        ObjectNode bundle = request.object();
        if (bundle == null || !request.resource().groupResource().equals(BUNDLES)) {
            return;
        }
        String signer = bundle.at("/spec/signerName").asText("");
        ObjectNode before = request.oldObject();
        if (signer.isEmpty() || (before != null && content(before).equals(content(bundle)))) {
            return;
        }
        if (!SignerPermissions.allows(permissions, request.requester(), "attest", signer)) {
            throw request.forbidden(
                    "user not permitted to attest for signerName " + GoText.quoted(signer));
        }
    }

    /// Without what the garbage collector changes. Labels stay, because pods select by them.
    private static ObjectNode content(ObjectNode bundle) {
        ObjectNode rest = bundle.deepCopy();
        ObjectMeta.of(rest)
                .writable()
                .remove(
                        List.of(
                                "ownerReferences",
                                "finalizers",
                                "managedFields",
                                "resourceVersion",
                                "selfLink"));
        return rest;
    }
}
