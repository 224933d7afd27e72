package io.leme.controllers.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.ClusterFixture;
import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.authn.AuthenticationResult;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.Rule;
import io.leme.gateway.review.Reviews;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.User;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiDirectory;
import io.leme.machinery.pki.SampleRequest;
import io.leme.machinery.view.Condition;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CsrControllersTest extends ClusterFixture {
    private static final String NODE = "O=system:nodes,CN=system:node:n";
    private static final String CLIENT_USAGES = "usages: [digital signature, client auth]";
    private static final String CLIENT =
            "signerName: kubernetes.io/kube-apiserver-client, " + CLIENT_USAGES;
    private static final String KUBELET =
            "signerName: kubernetes.io/kube-apiserver-client-kubelet, " + CLIENT_USAGES;

    @TempDir private Path folder;

    /// The subresources that each user may create.
    private final Map<String, String> rights = new ConcurrentHashMap<>();

    private KeyPair keys;
    private IdentityFiles authority;

    @BeforeEach
    void start() throws Exception {
        keys = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        authority = PkiDirectory.open(folder, () -> START, new SecureRandom()).authorityFiles();
        serve(
                new Reviews(
                                new SubresourceRights(rights),
                                _ -> new AuthenticationResult.Absent(),
                                new AdmissionChain(List.of()),
                                InstantSource.system())
                        .resources());
        run(context -> {
            CsrApprover.register(context);
            CsrSigner.register(context, authority);
            CsrCleaner.register(context);
        });
    }

    @Test
    void anApprovedRequestIsSignedForItsLifetimeAndNeverAsAnAuthority() throws Exception {
        request("O=dev,CN=jane", "", CLIENT + ", expirationSeconds: 3600");
        assertThat(status()).isEmpty();

        answer("Approved");

        X509Certificate issued = certificate();
        issued.verify(PemFiles.certificates(authority.certificate()).getFirst().getPublicKey());
        assertThat(issued.getPublicKey()).isEqualTo(keys.getPublic());
        assertThat(issued.getSubjectX500Principal().getName()).isEqualTo("CN=jane,O=dev");
        assertThat(issued.getBasicConstraints()).isEqualTo(-1);
        assertThat(issued.getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.2");
        assertThat(issued.getNotBefore()).isEqualTo(START.minusSeconds(300));
        assertThat(issued.getNotAfter()).isEqualTo(START.plusSeconds(3600));
    }

    @Test
    void aNewKeySignsBeforeItsCertificateComesFirst(@TempDir Path other) throws Exception {
        IdentityFiles next =
                PkiDirectory.open(other, () -> START, new SecureRandom()).authorityFiles();
        Files.writeString(
                authority.certificate(),
                Files.readString(authority.certificate()) + Files.readString(next.certificate()));
        Files.writeString(authority.key(), Files.readString(next.key()));

        request("CN=jane", "", CLIENT);
        answer("Approved");

        X509Certificate issuer = next.read().certificate();
        certificate().verify(issuer.getPublicKey());
        byte[] keyId = issuer.getExtensionValue(Extension.subjectKeyIdentifier.getId());
        assertThat(certificate().getExtensionValue(Extension.authorityKeyIdentifier.getId()))
                .endsWith(Arrays.copyOfRange(keyId, 4, keyId.length));
    }

    @Test
    void aServingCertificateHasItsNamesAndLastsAYear() throws Exception {
        request(
                NODE,
                "n.example",
                "signerName: kubernetes.io/kubelet-serving,"
                        + " usages: [digital signature, server auth]");

        answer("Approved");

        assertThat(certificate().getSubjectAlternativeNames())
                .containsExactly(List.of(GeneralName.dNSName, "n.example"));
        assertThat(certificate().getNotAfter())
                .isEqualTo(START.minusSeconds(300).plus(Duration.ofDays(365)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "kube-apiserver-client | CN=a | '' | cert sign | invalid usage",
                "kube-apiserver-client-kubelet | O=system:masters,"
                        + NODE
                        + " | '' | client auth | subject organization is not system:nodes",
                "kube-apiserver-client-kubelet | "
                        + NODE
                        + ",CN=admin | '' | client auth | subject common name does not begin",
                "kube-apiserver-client-kubelet | "
                        + NODE
                        + " | n | client auth | DNS subjectAltNames are not allowed",
                "kubelet-serving | " + NODE + " | '' | server auth | DNS or IP subjectAltName",
                "kubelet-serving | " + NODE + " | n | client auth | usages did not match"
            })
    void aRequestAgainstTheRulesOfItsSignerFails(
            String signer, String subject, String host, String usage, String problem)
            throws Exception {
        request(
                subject,
                host,
                "signerName: kubernetes.io/%s, usages: [digital signature, %s]"
                        .formatted(signer, usage));

        answer("Approved");

        assertThat(status().has("certificate")).isFalse();
        assertThat(Condition.find(status(), "Failed").message()).startsWith(problem);
    }

    @Test
    void onlyTheCommonNameThatWasCheckedIsCertified() throws Exception {
        rights.put("joiner", "nodeclient");

        request("CN=admin," + NODE, "", KUBELET + ", username: joiner");

        assertThat(certificate().getSubjectX500Principal().getName())
                .isEqualTo("CN=system:node:n,O=system:nodes");
    }

    @ParameterizedTest
    @CsvSource({"system:node:n, true", "system:node:other, false"})
    void aNodeMayRenewOnlyItsOwnCertificate(String user, boolean issued) throws Exception {
        rights.put(user, "selfnodeclient");

        request(NODE, "", KUBELET + ", username: '" + user + "'");

        assertThat(status().has("certificate")).isEqualTo(issued);
    }

    @Test
    void aRightThatIsGrantedLaterApprovesAWaitingRequest() throws Exception {
        request(NODE, "", KUBELET + ", username: joiner");
        assertThat(status()).isEmpty();

        rights.put("joiner", "nodeclient");
        advanceSeconds(1);

        assertThat(Condition.find(status(), "Approved").reason()).isEqualTo("AutoApproved");
    }

    @ParameterizedTest
    @CsvSource({
        "Denied, kubernetes.io/kube-apiserver-client, 1",
        "Approved, example.com/other, 24"
    })
    void aRequestThatIsNotSignedIsDeletedInTime(String answer, String signer, int hours)
            throws Exception {
        request("CN=jane", "", "signerName: " + signer + ", " + CLIENT_USAGES);
        answer(answer);

        advance(Duration.ofHours(hours).minusSeconds(1));
        assertThat(status().has("certificate")).isFalse();
        advanceSeconds(1);

        assertThat(list(ApiKind.SIGNING_REQUEST)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {365, -365})
    void aStepOfTheClockDoesNotChangeTheLifeOfARequest(int days) throws Exception {
        request("CN=jane", "", CLIENT);

        stepTimeOfDay(Duration.ofDays(days));
        admin.patch(
                list(ApiKind.SIGNING_REQUEST).getFirst(), "", yaml("metadata: {labels: {a: b}}"));
        advance(Duration.ofDays(1).minusSeconds(1));
        assertThat(list(ApiKind.SIGNING_REQUEST)).hasSize(1);
        advanceSeconds(1);
        assertThat(list(ApiKind.SIGNING_REQUEST)).isEmpty();
    }

    @Test
    void aRequestIsDeletedWhenItsCertificateExpires() throws Exception {
        request("CN=jane", "", CLIENT + ", expirationSeconds: 600");
        answer("Approved");

        advanceSeconds(599);
        assertThat(status().has("certificate")).isTrue();
        advanceSeconds(1);

        assertThat(list(ApiKind.SIGNING_REQUEST)).isEmpty();
    }

    @Test
    void aRequestWithAConditionOfAnotherTypeStays() throws Exception {
        request("CN=jane", "", CLIENT);
        answer("Reviewed");

        advance(Duration.ofDays(2));

        assertThat(list(ApiKind.SIGNING_REQUEST)).hasSize(1);
    }

    /// It may have been stored by a gateway that does not check signatures.
    @Test
    void theSignerChecksTheSignatureToo() throws Exception {
        request("CN=jane", "", CLIENT);
        byte[] der = SampleRequest.signed(new byte[0]);
        der[der.length - 2]++;
        ObjectNode changed = get(ApiKind.SIGNING_REQUEST, "r").copy();
        changed.withObjectProperty("spec")
                .put("request", Base64Text.encode(SampleRequest.pem(der)));

        assertThatThrownBy(new Csr(new KubeObject(ApiKind.SIGNING_REQUEST, changed))::request)
                .hasMessage("unable to verify certificate request signature");
    }

    private record SubresourceRights(Map<String, String> byUser) implements Authorizer {
        @Override
        public Decision decide(User user, Action action) {
            return action instanceof Action.OnResource asked
                            && asked.subresource().equals(byUser.get(user.name()))
                    ? new Decision.Allowed("")
                    : new Decision.NoOpinion("");
        }

        @Override
        public List<Rule> rules(User user, String namespace) {
            return List.of();
        }
    }

    /// Each request also asks to be an authority.
    private void request(String subject, String host, String spec) throws Exception {
        var extensions = new ExtensionsGenerator();
        extensions.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
        if (!host.isEmpty()) {
            extensions.addExtension(
                    Extension.subjectAlternativeName,
                    false,
                    new GeneralNames(new GeneralName(GeneralName.dNSName, host)));
        }
        byte[] der =
                new JcaPKCS10CertificationRequestBuilder(new X500Name(subject), keys.getPublic())
                        .addAttribute(
                                PKCSObjectIdentifiers.pkcs_9_at_extensionRequest,
                                extensions.generate())
                        .build(new JcaContentSignerBuilder("Ed25519").build(keys.getPrivate()))
                        .getEncoded();
        String pem =
                "-----BEGIN CERTIFICATE REQUEST-----\n%s\n-----END CERTIFICATE REQUEST-----\n"
                        .formatted(Base64.getMimeEncoder().encodeToString(der));
        create(
                ApiKind.SIGNING_REQUEST,
                "{metadata: {name: r}, spec: {request: %s, %s}}"
                        .formatted(Base64Text.encode(pem), spec));
    }

    private void answer(String condition) {
        KubeObject request = get(ApiKind.SIGNING_REQUEST, "r");
        ObjectNode answered =
                request.copy().set("status", new Csr(request).statusWith(condition, "", ""));
        admin.send(new ApiRequest.Update(request.kind(), request.key(), "approval", answered));
        settle();
    }

    private JsonNode status() {
        return get(ApiKind.SIGNING_REQUEST, "r").status();
    }

    private X509Certificate certificate() {
        return PemFiles.certificates("status", Base64Text.decode(status().path("certificate")))
                .getFirst();
    }
}
