package io.leme.gateway.kind.validation.pod;

import io.leme.gateway.kind.validation.DomainNameValidation;
import io.leme.gateway.kind.validation.LabelSelectorValidation;
import io.leme.gateway.kind.validation.SignerValidation;
import io.leme.gateway.kind.validation.ValidatedField;
import java.util.ArrayList;
import java.util.List;

/// Validates the sources of projected volumes that hold trust bundles and pod certificates.
final class CertificateProjectionValidation {
    private static final List<String> KEY_TYPES =
            List.of("RSA3072", "RSA4096", "ECDSAP256", "ECDSAP384", "ECDSAP521", "ED25519");
    private static final List<String> FILES =
            List.of("credentialBundlePath", "keyPath", "certificateChainPath");

    private CertificateProjectionValidation() {}

    /// @return the paths of the files that these two types of sources make
    static List<ValidatedField> check(ValidatedField source) {
        List<ValidatedField> paths = new ArrayList<>();
        ValidatedField bundle = source.at("clusterTrustBundle");
        if (bundle.isPresent()) {
            bundle(bundle);
            bundle.at("path").requireNonEmpty();
            paths.add(bundle.at("path"));
        }
        ValidatedField certificate = source.at("podCertificate");
        if (certificate.isPresent()) {
            paths.addAll(certificate(certificate));
        }
        return paths;
    }

    private static void bundle(ValidatedField bundle) {
        ValidatedField name = bundle.at("name");
        ValidatedField signer = bundle.at("signerName");
        ValidatedField selector = bundle.at("labelSelector");
        if (name.isPresent() && signer.isPresent()) {
            bundle.invalid("only one of name and signerName may be used");
        } else if (name.isPresent()) {
            bundleName(name);
            if (selector.isPresent()) {
                selector.invalid("labelSelector must be unset if name is specified");
            }
        } else if (!signer.isPresent()) {
            bundle.required("either name or signerName must be specified");
        } else if (signer.isNonEmpty()) {
            DomainNameValidation.signer(signer);
            LabelSelectorValidation.check(selector);
        } else {
            signer.required("must be a valid signer name");
        }
    }

    private static void bundleName(ValidatedField name) {
        if (!name.isNonEmpty()) {
            name.required("must be a valid object name");
        }
        String signer = name.text().substring(0, Math.max(0, name.text().lastIndexOf(':')));
        SignerValidation.bundleName(signer.replace(':', '/'), name.text())
                .forEach(problem -> name.invalid("not a valid clustertrustbundlename: " + problem));
    }

    private static List<ValidatedField> certificate(ValidatedField certificate) {
        certificate.at("keyType").oneOf(KEY_TYPES);
        ValidatedField seconds = certificate.at("maxExpirationSeconds");
        long most = SignerValidation.maxLifetimeSeconds(certificate.at("signerName").text());
        if (seconds.isPresent() && seconds.number() < SignerValidation.MIN_LIFETIME_SECONDS) {
            seconds.invalid(
                    "if provided, maxExpirationSeconds must be >= "
                            + SignerValidation.MIN_LIFETIME_SECONDS);
        } else if (seconds.number() > most) {
            seconds.invalid("if provided, maxExpirationSeconds must be <= " + most);
        }
        List<ValidatedField> paths =
                FILES.stream().map(certificate::at).filter(ValidatedField::isNonEmpty).toList();
        if (paths.isEmpty()) {
            certificate.required(
                    "specify at least one of credentialBundlePath, keyPath, and"
                            + " certificateChainPath");
        }
        return paths;
    }
}
