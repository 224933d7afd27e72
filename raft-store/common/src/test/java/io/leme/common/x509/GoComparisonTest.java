package io.leme.common.x509;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.leme.common.pem.PemBlock;
import io.leme.fixtures.Programs;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.DERIA5String;
import org.bouncycastle.asn1.DERSequence;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Asks Go 1.26 or later about generated input, and expects the same answers. The properties
/// `leme.x509.seed` and `leme.x509.chains` give other and more input.
@Tag("process")
class GoComparisonTest {
    private static final int CHAINS = Integer.getInteger("leme.x509.chains", 400);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HexFormat HEX = HexFormat.of();

    /// The options of a chain come mostly from one group, so that they affect each other.
    private static final List<String> GROUPS =
            List.of(
                    """
                    length=0 length=1 length=2 for=client for=server for=any usage=none v1 sent \
                    usage=certificates usage=signature no-ca expired trusted utf8 times=2 by=root \
                    unknown=plain unknown=critical no-constraints\
                    """,
                    """
                    key=RSA:1024 key=RSA:1016 key=EC:224 key=EC:384 key=Ed25519:255 digest=SHA1 \
                    digest=SHA224 digest=SHA256 digest=SHA384 pss pss forged\
                    """,
                    """
                    permit-dns=example permit-dns=.example,b exclude-dns=a.example dns=a.example \
                    dns=*.example dns=B.Example dns=example dns=a_b.example host=a.example lenient \
                    permit-ip=10.0.0.0/8 exclude-ip=10.1.0.0/16,::/1 ip=10.1.0.1 ip=::1 host=::1\
                    """,
                    """
                    permit-email=example exclude-email=a@example exclude-email=.example lenient \
                    email=a@example email=A@b.example permit-uri=.example exclude-uri=example \
                    uri=a://b.example:1/c uri=a://example uri=urn:a permit-directory=CN=a\
                    """,
                    """
                    policy=1 policy=2 policy=1,2 policy=any policy=any,1 map=1:2 map=2:1,2:2 \
                    map=1:any explicit=0 explicit=1 explicit=2 no-mapping=0 no-any=0 no-any=1\
                    """);

    private final Random random = new Random(Long.getLong("leme.x509.seed", 1));
    private final List<Question> questions = new ArrayList<>();

    @TempDir Path directory;

    private record Question(String name, String json, String ourAnswer) {}

    @BeforeEach
    void requireGo() {
        Programs.require("go");
    }

    @Test
    void verifiesTheSameChains() throws Exception {
        Stream<String> listed =
                resource("chains.txt")
                        .lines()
                        .filter(line -> line.matches("[^#].*"))
                        .map(line -> line.substring(line.indexOf('|') + 2));
        for (String line :
                Stream.concat(listed, Stream.generate(this::chain).limit(CHAINS)).toList()) {
            var chain = new SampleChain(line);
            ask(
                    line,
                    Map.of(
                            "roots", encoded(chain.roots),
                            "presented", encoded(chain.presented),
                            "host", chain.host.orElse(""),
                            "now", SampleChain.NOW.toString()),
                    succeeds(chain::verify));
        }
        assertThat(differences()).isEmpty();
    }

    @Test
    void readsNoDamagedCertificateThatGoRefuses() throws Exception {
        for (String line :
                List.of(
                        "a utf8 dns=a ip=::1 uri=a://u@b:1/c email=a@b for=any usage=signature",
                        "a key=RSA:1016 pss policy=1,2 map=1:2 explicit=1 no-any=1 length=1",
                        "a; b key=DSA:512 days=9000 locations",
                        "a key=Ed25519:255 permit-ip=10.0.0.0/8 exclude-email=a@b permit-uri=.a")) {
            byte[] intact = SampleChain.leafOf(line);
            for (int i = 0; i < 5 * CHAINS; i++) {
                byte[] der = intact.clone();
                int at = i % der.length;
                der[at] =
                        (byte)
                                (der[at]
                                        + (random.nextBoolean()
                                                ? random.nextInt(-2, 3)
                                                : random.nextInt()));
                ask(
                        "%s, byte %d is %x".formatted(line, at, der[at]),
                        Map.of("certificate", der),
                        succeeds(() -> new ParsedCertificate(der)));
            }
        }
        // Go reads a few more, such as those with a key or signature that ends within a byte.
        assertThat(differences()).filteredOn(each -> each.startsWith("true")).isEmpty();
    }

    @Test
    void readsTheSameTimes() throws Exception {
        ASN1Encodable[] parts = ASN1Sequence.getInstance(SampleChain.leafOf("a")).toArray();
        ASN1Encodable[] fields = ASN1Sequence.getInstance(parts[0]).toArray();
        for (int i = 0; i < CHAINS; i++) {
            String text =
                    oneOf("00", "49", "50", "2000", "2100")
                            + oneOf("0229", "1231")
                            + oneOf("2359", "235959", "235960", "240000")
                            + oneOf("Z", "Z", "+0000", "-0130", ".5Z", "");
            // BouncyCastle checks times, so the tag of a string is changed afterwards.
            var time = new DERIA5String(text);
            fields[4] = new DERSequence(time, time);
            parts[0] = new DERSequence(fields);
            String string = HEX.formatHex(time.getEncoded());
            String tagged = oneOf("17", "18") + string.substring(2);
            String all = HEX.formatHex(new DERSequence(parts).getEncoded());
            byte[] der = HEX.parseHex(all.replace(string, tagged));
            ask(text, Map.of("certificate", der), succeeds(() -> new ParsedCertificate(der)));
        }
        assertThat(differences()).isEmpty();
    }

    @Test
    void findsTheSamePemBlocks() throws Exception {
        String block = "-----BEGIN |A|-----|\n|QUJD|QQ==|\n|-----END |A|-----|\n|";
        String noise = block + "\r| |\t|a: b\n|:|=|\205|\n-----END ||";
        for (int i = 0; i < 25 * CHAINS; i++) {
            var text = new StringBuilder();
            for (String part : block.repeat(3).split("\\|", -1)) {
                text.append(random.nextInt(10) == 0 ? oneOf(noise.split("\\|", -1)) : "");
                text.append(random.nextInt(20) == 0 ? "" : part);
            }
            byte[] pem = text.toString().getBytes(ISO_8859_1);
            ask(
                    text.toString(),
                    Map.of("pem", pem),
                    PemBlock.strict(pem).stream().map(GoComparisonTest::show).collect(joining()));
        }
        assertThat(differences()).isEmpty();
    }

    private static String show(PemBlock block) {
        String label = HEX.formatHex(block.label().getBytes(ISO_8859_1));
        return "%s %s %s;".formatted(label, block.hasHeaders(), HEX.formatHex(block.der()));
    }

    private String chain() {
        String group = GROUPS.get(random.nextInt(GROUPS.size()));
        String[] options = (random.nextInt(6) == 0 ? String.join(" ", GROUPS) : group).split(" ");
        List<String> certificates = new ArrayList<>();
        for (int i = 0, length = random.nextInt(2, 5); i < length; i++) {
            String name = i == 0 ? "root" : oneOf("a", "b", "c.example") + " key=" + i;
            Stream<String> chosen = Stream.generate(() -> " " + oneOf(options));
            certificates.add(name + chosen.limit(random.nextInt(4)).collect(joining()));
        }
        return String.join("; ", certificates);
    }

    private String oneOf(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static List<byte[]> encoded(List<X509Certificate> all) throws CertificateException {
        List<byte[]> encoded = new ArrayList<>();
        for (X509Certificate each : all) {
            encoded.add(each.getEncoded());
        }
        return encoded;
    }

    private static String succeeds(Callable<?> check) throws Exception {
        try {
            var _ = check.call();
            return "true";
        } catch (CertificateException refused) {
            return "false";
        }
    }

    private void ask(String name, Map<String, ?> fields, String ourAnswer) throws IOException {
        questions.add(new Question(name, JSON.writeValueAsString(fields), ourAnswer));
    }

    /// Returns our answer and the name of each question that Go answers differently.
    private List<String> differences() throws Exception {
        Files.writeString(directory.resolve("main.go"), resource("reference.go"));
        Path input = directory.resolve("questions");
        Files.write(input, questions.stream().map(Question::json).toList());
        Process go =
                new ProcessBuilder("go", "run", "main.go")
                        .directory(directory.toFile())
                        .redirectInput(input.toFile())
                        .redirectErrorStream(true)
                        .start();
        List<String> answers = go.inputReader().lines().toList();
        assertThat(go.waitFor()).as("%s", answers).isZero();
        assertThat(answers).hasSameSizeAs(questions);
        assertThat(questions.stream().map(Question::ourAnswer).distinct()).hasSizeGreaterThan(1);
        return IntStream.range(0, answers.size())
                .filter(i -> !answers.get(i).equals(questions.get(i).ourAnswer()))
                .mapToObj(i -> questions.get(i).ourAnswer() + " for " + questions.get(i).name())
                .toList();
    }

    private static String resource(String name) throws IOException {
        try (InputStream content = GoComparisonTest.class.getResourceAsStream(name)) {
            return new String(content.readAllBytes(), ISO_8859_1);
        }
    }
}
