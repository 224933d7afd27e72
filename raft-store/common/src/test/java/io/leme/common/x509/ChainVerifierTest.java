package io.leme.common.x509;

import static io.leme.common.x509.SampleChain.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

@Tag("slow")
class ChainVerifierTest {
    @ParameterizedTest(name = "{1}")
    @CsvFileSource(resources = "chains.txt", delimiter = '|', quoteCharacter = '`')
    void decidesAsGoDoes(String answer, String certificates) throws Exception {
        var chain = new SampleChain(certificates);

        if (answer.equals("ok")) {
            assertThat(chain.verify().leaf())
                    .isEqualTo(ParsedCertificate.of(chain.presented.getFirst()));
        } else {
            assertThatExceptionOfType(CertificateException.class)
                    .isThrownBy(chain::verify)
                    .withMessageContaining(answer);
        }
    }

    @Test
    void aChainEndsWithTheFirstOfItsCertificates() throws Exception {
        assertThat(new SampleChain("root days=3; middle days=9; leaf").verify().notAfter())
                .isEqualTo(NOW.plus(Duration.ofDays(3)));
    }

    @Test
    void aRootThatGoWouldNotReadIsLeftOut() throws Exception {
        var chain = new SampleChain("root serial=-1; other self trusted; leaf by=root");

        assertThatExceptionOfType(CertificateException.class)
                .isThrownBy(chain::verify)
                .withMessage("x509: certificate signed by unknown authority");
    }

    /// The parser must throw only CertificateException, because any other exception would become a
    /// server error instead of a rejected certificate.
    @Test
    void aDamagedCertificateIsReadOrRefused() throws Exception {
        byte[] intact =
                new SampleChain(
                                "leaf dns=a ip=::1 uri=a://b email=a@b for=any usage=signature"
                                        + " permit-ip=10.0.0.0/8 exclude-email=a@b policy=1"
                                        + " map=1:2 explicit=1 no-any=1 length=1")
                        .presented
                        .getFirst()
                        .getEncoded();
        int refused = 0;
        for (int i = 0; i < intact.length; i++) {
            assertThat(isRead(Arrays.copyOf(intact, i))).isFalse();
            for (int value : List.of(0, 1, 0x80, 0xFF)) {
                byte[] damaged = intact.clone();
                damaged[i] = (byte) value;
                refused += isRead(damaged) ? 0 : 1;
            }
        }
        assertThat(isRead(intact)).isTrue();
        assertThat(refused).isGreaterThan(intact.length);
    }

    private static boolean isRead(byte[] der) {
        try {
            var _ = new ParsedCertificate(der);
            return true;
        } catch (CertificateException refused) {
            return false;
        }
    }
}
