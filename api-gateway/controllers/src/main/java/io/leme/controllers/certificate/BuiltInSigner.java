package io.leme.controllers.certificate;

import io.leme.machinery.pki.CertificateRequest;
import io.leme.machinery.pki.CertificateRequest.NameKind;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The signers of Kubernetes, and what each of them refuses to sign.
enum BuiltInSigner {
    CLIENT("kubernetes.io/kube-apiserver-client"),
    KUBELET_CLIENT("kubernetes.io/kube-apiserver-client-kubelet"),
    KUBELET_SERVING("kubernetes.io/kubelet-serving");

    private static final String SIGNATURE = "digital signature";
    private static final String ENCIPHERMENT = "key encipherment";
    private static final String CLIENT_AUTH = "client auth";

    private final String signerName;

    BuiltInSigner(String signerName) {
        this.signerName = signerName;
    }

    static Optional<BuiltInSigner> named(String signerName) {
        return Stream.of(values())
                .filter(signer -> signer.signerName.equals(signerName))
                .findFirst();
    }

    /// Why this signer refuses a request; empty if it does not.
    Optional<String> problem(CertificateRequest request, List<String> usages) {
        return switch (this) {
            case CLIENT -> clientUsages(usages);
            case KUBELET_CLIENT ->
                    nodeGroup(request)
                            .or(() -> forbiddenNames(request, NameKind.values()))
                            .or(() -> nodeName(request))
                            .or(() -> kubeletUsages(usages, CLIENT_AUTH));
            case KUBELET_SERVING ->
                    nodeGroup(request)
                            .or(() ->
                                    unless(
                                            request.has(NameKind.DNS) || request.has(NameKind.IP),
                                            "DNS or IP subjectAltName is required"))
                            .or(() -> forbiddenNames(request, NameKind.EMAIL, NameKind.URI))
                            .or(() -> kubeletUsages(usages, "server auth"))
                            .or(() -> nodeName(request));
        };
    }

    private static Optional<String> clientUsages(List<String> usages) {
        return usages.stream()
                .filter(usage -> !List.of(SIGNATURE, ENCIPHERMENT, CLIENT_AUTH).contains(usage))
                .findFirst()
                .map(usage -> "invalid usage for client certificate: " + usage)
                .or(() ->
                        unless(
                                usages.contains(CLIENT_AUTH),
                                "missing required usage for client certificate: " + CLIENT_AUTH));
    }

    private static Optional<String> nodeGroup(CertificateRequest request) {
        return unless(
                request.subject().organizations().equals(List.of("system:nodes")),
                "subject organization is not system:nodes");
    }

    private static Optional<String> nodeName(CertificateRequest request) {
        return unless(
                request.subject().commonName().startsWith("system:node:"),
                "subject common name does not begin with system:node:");
    }

    private static Optional<String> forbiddenNames(CertificateRequest request, NameKind... kinds) {
        return Stream.of(kinds)
                .filter(request::has)
                .findFirst()
                .map(kind ->
                        (kind == NameKind.EMAIL ? "Email" : kind.name())
                                + " subjectAltNames are not allowed");
    }

    /// Key encipherment is optional, because only RSA keys need it.
    private static Optional<String> kubeletUsages(List<String> usages, String purpose) {
        var allowed = new TreeSet<>(List.of(SIGNATURE, ENCIPHERMENT, purpose));
        return unless(
                allowed.containsAll(usages) && usages.containsAll(List.of(SIGNATURE, purpose)),
                "usages did not match [" + String.join(" ", allowed) + "]");
    }

    private static Optional<String> unless(boolean valid, String problem) {
        return valid ? Optional.empty() : Optional.of(problem);
    }
}
