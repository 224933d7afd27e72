package io.leme.controllers.certificate;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.tls.Identity;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.pki.CertificateRequest;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiException;
import io.leme.machinery.pki.RequestSigner;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/// Signs the approved requests for the built-in signers, or marks them as failed.
public record CsrSigner(
        Informer requests, ApiClient client, IdentityFiles authority, InstantSource wallClock) {
    private static final Duration MIN_LIFETIME = Duration.ofMinutes(10);
    private static final Duration MAX_LIFETIME = Duration.ofDays(365);

    public static void register(ControllerContext context, IdentityFiles authority) {
        ApiClient client = context.clientOf(Csr.ACCOUNT);
        Informer requests = context.informer(ApiKind.SIGNING_REQUEST);
        var self = new CsrSigner(requests, client, authority, context.clock().wallClock());
        context.controller("csr-signer", 2, self::sync).watch(requests);
    }

    private void sync(NamespacedName key) {
        Csr csr = requests.get(key).map(Csr::new).orElse(null);
        if (csr != null
                && csr.is(Csr.APPROVED)
                && !csr.is(Csr.DENIED)
                && !csr.is(Csr.FAILED)
                && !csr.isIssued()) {
            csr.signer()
                    .ifPresent(signer -> client.updateStatus(csr.object(), answer(csr, signer)));
        }
    }

    private ObjectNode answer(Csr csr, BuiltInSigner signer) {
        CertificateRequest request;
        try {
            request = csr.request();
        } catch (PkiException invalid) {
            return failed(csr, String.valueOf(invalid.getMessage()));
        }
        Optional<String> problem = signer.problem(request, csr.usages());
        if (problem.isPresent()) {
            return failed(csr, problem.get());
        }
        String pem = PemFiles.text(sign(csr, request));
        return csr.object().copyOfStatus().put("certificate", Base64Text.encode(pem));
    }

    private static ObjectNode failed(Csr csr, String problem) {
        return csr.statusWith(Csr.FAILED, "SignerValidationFailure", problem);
    }

    /// Reads the authority each time, because it may be replaced. Its file then has two
    /// certificates, and the key belongs to either.
    private Identity issuer() {
        PrivateKey key = PemFiles.privateKey(authority.key());
        return PemFiles.certificates(authority.certificate()).stream()
                .map(certificate -> new Identity(certificate, key))
                .filter(Identity::isPair)
                .findFirst()
                .orElseGet(authority::readPair);
    }

    private X509Certificate sign(Csr csr, CertificateRequest request) {
        long asked = csr.object().spec().path("expirationSeconds").asLong(Long.MAX_VALUE);
        Duration lifetime =
                Duration.ofSeconds(
                        Math.clamp(asked, MIN_LIFETIME.toSeconds(), MAX_LIFETIME.toSeconds()));
        return new RequestSigner(issuer(), new SecureRandom())
                .sign(request, csr.usages(), wallClock.instant(), lifetime);
    }
}
