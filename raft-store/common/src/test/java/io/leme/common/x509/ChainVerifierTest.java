package io.leme.common.x509;

import static io.leme.common.x509.SampleChain.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.security.cert.CertificateException;
import java.time.Duration;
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
}
