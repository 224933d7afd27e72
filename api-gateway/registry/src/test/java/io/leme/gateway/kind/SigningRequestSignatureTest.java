package io.leme.gateway.kind;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.CaseFile;
import io.leme.machinery.meta.option.ListOptions;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A CertificateSigningRequest is stored only if it is signed with the key in it.
class SigningRequestSignatureTest extends EngineFixture {
    private final Resource requests = resource("certificates.k8s.io", "certificatesigningrequests");

    private record Sample(String name, String answer, String der) {}

    @Test
    void creationAnswersAsInKubernetes() {
        for (Sample sample : samples()) {
            if (sample.answer().equals("valid")) {
                submit(sample.name(), pem(sample.der()));
            } else {
                assertInvalid(sample.der(), sample.answer());
            }
        }
        assertThat(requests.list("", ListOptions.ALL).items()).hasSize(8);
    }

    @Test
    void aSequenceThatIsNoRequestIsRefused() {
        byte[] nested = new byte[200_000];
        for (int i = 0; i < nested.length; i += 2) {
            nested[i] = 0x30;
            nested[i + 1] = (byte) 0x80;
        }
        Base64.Encoder base64 = Base64.getEncoder();
        assertInvalid(base64.encodeToString(new byte[] {0x30, 0}), "sequence truncated");
        assertInvalid(base64.encodeToString(new byte[] {0x30, 9, 2}), "data truncated");
        assertInvalid(base64.encodeToString(nested), "indefinite or non-minimal length");
    }

    @Test
    void aValidRequestDoesNotHideAnother() {
        String both = "# " + pemOf("ed25519") + pemOf("ed25519-changed");

        assertThatThrownBy(() -> submit("both", both)).hasMessageContaining("only one PEM block");
    }

    @Test
    void theNameOfASignerIsBounded() {
        String pem = pemOf("ed25519");
        String labels = "a.".repeat(126) + "a";

        submit("longest", pem, labels + "/" + labels + "." + "a".repeat(63));
        assertThatThrownBy(() -> submit("domain", pem, labels + "a/s"))
                .hasMessageEndingWith("spec.signerName: Too long: may not be more than 253 bytes");
        assertThatThrownBy(() -> submit("all", pem, labels + "/" + labels + "." + "a".repeat(64)))
                .hasMessageEndingWith("spec.signerName: Too long: may not be more than 571 bytes");
    }

    @Test
    void aRequestMayHaveTheNameThatAKubeletGivesIt() {
        submit("node-csr-Ab_9-", pemOf("ed25519"));

        assertThat(requests.list("", ListOptions.ALL).items()).hasSize(1);
    }

    private void assertInvalid(String der, String problem) {
        assertThatThrownBy(() -> submit("invalid", pem(der)))
                .hasMessageContaining("is invalid: spec.request: Invalid value: ")
                .hasMessageEndingWith(problem);
    }

    private void submit(String name, String text) {
        submit(name, text, "a.example/s");
    }

    private void submit(String name, String text, String signer) {
        byte[] pem = text.getBytes(StandardCharsets.US_ASCII);
        createIn(
                requests,
                "",
                """
                {'metadata':{'name':'%s'},
                 'spec':{'request':'%s','signerName':'%s','usages':['client auth']}}
                """
                        .formatted(name, Base64.getEncoder().encodeToString(pem), signer));
    }

    private static String pem(String der) {
        return "-----BEGIN CERTIFICATE REQUEST-----\n%s\n-----END CERTIFICATE REQUEST-----\n"
                .formatted(der);
    }

    private String pemOf(String name) {
        return samples().stream()
                .filter(sample -> sample.name().equals(name))
                .map(sample -> pem(sample.der()))
                .findFirst()
                .orElseThrow();
    }

    private List<Sample> samples() {
        return CaseFile.lines(getClass(), "signing-requests.txt").stream()
                .map(line -> line.split(" \\| ", -1))
                .map(parts -> new Sample(parts[0], parts[1], parts[2]))
                .toList();
    }
}
