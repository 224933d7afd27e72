package io.leme.machinery.pki;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.tls.Identity;
import io.leme.fixtures.fuzz.FuzzInputs;
import io.leme.fixtures.fuzz.FuzzTarget;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The input is PEM in a field of an object, or the DER of a signing request.
class PemFieldFuzzTest implements FuzzTarget {
    @Override
    public List<byte[]> seeds() throws Exception {
        byte[] names =
                SampleRequest.asking(
                        SampleRequest.string(0x81, "a@example"),
                        SampleRequest.string(0x82, "a.example"),
                        SampleRequest.string(0x86, "a://b/c"),
                        SampleRequest.string(0x87, "\1\2\3\4"));
        byte[] request =
                SampleRequest.signed(
                        SampleRequest.commonName(SampleRequest.string(0x0C, "name")), names);
        Identity root =
                new SampleIssuer(Instant.parse("2030-01-01T00:00:00Z"))
                        .root("CN=root", SampleIssuer.authority(1));
        return List.of(
                request,
                FuzzInputs.bytes("text\r\n" + SampleRequest.pem(request)),
                FuzzInputs.bytes(PemFiles.text(root.certificate())),
                FuzzInputs.bytes(PemFiles.text(root.key())));
    }

    @Override
    public boolean accepts(byte[] input) {
        boolean isDer = input.length > 0 && input[0] == 0x30;
        String pem = isDer ? SampleRequest.pem(input) : new String(input, ISO_8859_1);
        String field = SampleRequest.field(pem);
        var _ = CertificateRequest.problem(field);
        return List.of(
                        IssuedCertificates.problem(field).isEmpty(),
                        succeeds(() -> CertificateRequest.parse(field).subject()),
                        succeeds(() -> PemFiles.certificates("field", pem)),
                        succeeds(() -> PemFiles.privateKey("field", pem)))
                .contains(true);
    }

    private static boolean succeeds(Supplier<?> parser) {
        try {
            return parser.get() != null;
        } catch (PkiException refused) {
            return false;
        }
    }

    @Override
    public long maxAllocatedBytes(int inputBytes) {
        return (2 << 20) + 1000L * inputBytes;
    }

    @Override
    public int inputsPerRound() {
        return 200;
    }

    @ParameterizedTest
    @ValueSource(strings = {"CERTIFICATE", "PRIVATE KEY"})
    void deepNestingIsRefused(String label) {
        String pem =
                SampleRequest.pem(FuzzInputs.bytes("0\200".repeat(20_000) + "\0".repeat(40_000)));

        assertThat(accepts(FuzzInputs.bytes(pem.replace("CERTIFICATE REQUEST", label)))).isFalse();
    }
}
