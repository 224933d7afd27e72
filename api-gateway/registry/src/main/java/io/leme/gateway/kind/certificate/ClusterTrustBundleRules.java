package io.leme.gateway.kind.certificate;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.rules.KindRules;
import io.leme.gateway.kind.validation.SignerValidation;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.pki.TrustAnchors;

/// Cluster trust bundles: certificates of authorities, under a name that begins with their
/// signer's.
public final class ClusterTrustBundleRules implements KindRules {
    private static final int MAX_BUNDLE_BYTES = 1024 * 1024;

    @Override
    public void validateCreate(ValidatedField bundle) {
        String signer = bundle.at("spec").at("signerName").text();
        bundle.at("metadata")
                .at("name")
                .validateIfNonEmpty(name -> SignerValidation.bundleName(signer, name));
        // A prefix may end with a dash.
        bundle.at("metadata")
                .at("generateName")
                .validateIfNonEmpty(prefix ->
                        SignerValidation.bundleName(signer, prefix.replaceFirst("-$", "a")));
        anchors(bundle.at("spec").at("trustBundle"));
    }

    /// Certificates that stay are not read again.
    @Override
    public void validateUpdate(ValidatedField bundle, ObjectNode current) {
        ValidatedField anchors = bundle.at("spec").at("trustBundle");
        if (!anchors.text().equals(current.at("/spec/trustBundle").asText(""))) {
            anchors(anchors);
        }
        ValidatedField signer = bundle.at("spec").at("signerName");
        if (!signer.text().equals(current.at("/spec/signerName").asText(""))) {
            bundle.at("metadata")
                    .at("name")
                    .validate(name -> SignerValidation.bundleName(signer.text(), name));
            signer.invalid(signer.text(), "field is immutable");
        }
    }

    private static void anchors(ValidatedField anchors) {
        if (anchors.requireAtMostBytes(MAX_BUNDLE_BYTES)) {
            TrustAnchors.problems(anchors.text())
                    .forEach(problem -> anchors.invalid("<value omitted>", problem));
        }
    }
}
