package io.leme.common.x509;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.fuzz.FuzzTarget;
import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The input is the DER of a root, whose own signature nobody checks. So its constraints and its
/// key are also used, to verify a leaf.
class CertificateFuzzTest implements FuzzTarget {
    private static final String NAMES =
            "dns=a.example ip=10.0.0.1 uri=a://b.example/c email=a@example";

    private final ParsedCertificate leaf;

    CertificateFuzzTest() throws Exception {
        leaf = new ParsedCertificate(SampleChain.leafOf("root; leaf policy=1 " + NAMES));
    }

    @Override
    public List<byte[]> seeds() throws Exception {
        List<byte[]> roots = new ArrayList<>();
        for (String options :
                List.of(
                        "v1",
                        "utf8 for=any usage=certificates unknown " + NAMES,
                        "permit-dns=example permit-ip=10.0.0.0/8 permit-uri=.example "
                                + "exclude-email=b@other",
                        "policy=1,any map=1:2 explicit=1 no-mapping=1 no-any=1 length=1")) {
            roots.add(new SampleChain("root " + options).roots.getFirst().getEncoded());
        }
        return roots;
    }

    @Override
    public boolean accepts(byte[] input) throws Exception {
        ParsedCertificate root;
        try {
            root = new ParsedCertificate(input);
        } catch (CertificateException refused) {
            return false;
        }
        var _ =
                root
                        + " "
                        + root.isFor("a.example")
                        + root.isFor("10.0.0.1")
                        + root.subject().organizations();
        // Most of the time would otherwise go into checking the same signature.
        if (Arrays.hashCode(input) % 8 == 0) {
            verify(root);
        }
        return true;
    }

    private void verify(ParsedCertificate root) {
        var roots = List.of(root);
        try {
            var _ =
                    new ChainSearch(roots, List.of(), KeyPurpose.CLIENT, SampleChain.NOW)
                            .from(leaf);
        } catch (CertificateException refused) {
            assertThat(refused).message().startsWith("x509: ");
        }
    }
}
