package io.leme.client.grpc.channel;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// The content of a PEM file, which may have certificates, a key and other text in any order.
/// gRPC's reader is not used, because it takes only PKCS #8, and no key beside a certificate. Every
/// error names the file.
///
/// It finds blocks as `PemBlock` of the servers does. It can't use that class, because the client
/// is published and runs on Java 17, while `leme-common` is not published and needs Java 25.
final class PemContent {
    /// A block begins a line, or follows the previous one or a byte order mark. Thus one that is
    /// commented out is none.
    private static final Pattern BLOCK =
            Pattern.compile(
                    "(?:^|(?<=-----|\\xEF\\xBB\\xBF|\\x{FEFF}))[ \\t]*-----BEGIN ([A-Z0-9 ]+)-----"
                            + "((?:[^-]|-(?!----))*+)-----END \\1-----",
                    Pattern.MULTILINE);

    private static final Pattern MARKER = Pattern.compile("(?m)^[ \\t]*-{3,}(BEGIN|END)");

    private final Path file;
    private final String text;
    private final byte[] content;
    private final List<MatchResult> blocks;

    PemContent(Path file) throws IOException {
        this.file = file;
        this.content = Files.readAllBytes(file);
        boolean wide =
                content.length > 1 && (content[0] & 0xFE) == 0xFE && (content[1] & 0xFE) == 0xFE;
        this.text =
                new String(content, wide ? StandardCharsets.UTF_16 : StandardCharsets.ISO_8859_1);
        this.blocks = BLOCK.matcher(text).results().toList();
    }

    /// Names the first block whose `BEGIN` or `END` line is damaged or missing.
    Optional<String> incompleteBlock() {
        String outside =
                BLOCK.matcher(text).replaceAll(block -> block.group().replaceAll("[^\n]+", ""));
        return MARKER.matcher(outside)
                .results()
                .findFirst()
                .map(marker -> outside.substring(0, marker.end()).lines().count())
                .map(line -> file + " has an incomplete PEM block in line " + line);
    }

    /// All certificates in their order; at least one. The file may also be in DER format.
    X509Certificate[] certificates() throws IOException {
        List<Certificate> found = new ArrayList<>();
        try {
            CertificateFactory x509 = CertificateFactory.getInstance("X.509");
            if (blocks.isEmpty()) {
                found.addAll(x509.generateCertificates(new ByteArrayInputStream(content)));
            }
            for (MatchResult block : blocks) {
                if (block.group(1).matches("(X509 )?CERTIFICATE|PKCS7")) {
                    found.addAll(x509.generateCertificates(new ByteArrayInputStream(der(block))));
                }
            }
        } catch (GeneralSecurityException | IllegalArgumentException malformed) {
            throw new IOException(file + " holds no usable certificate: " + malformed, malformed);
        }
        if (found.isEmpty()) {
            throw new IOException(file + " holds no certificate");
        }
        return found.stream().map(X509Certificate.class::cast).toArray(X509Certificate[]::new);
    }

    /// The first private key.
    PrivateKey privateKey() throws IOException {
        MatchResult block =
                blocks.stream()
                        .filter(each -> each.group(1).endsWith("PRIVATE KEY"))
                        .findFirst()
                        .orElseThrow(() -> new IOException(file + " holds no private key"));
        String label = block.group(1);
        if (label.startsWith("ENCRYPTED") || block.group(2).contains("4,ENCRYPTED")) {
            throw new IOException(
                    "%s holds an encrypted private key (%s): decrypt it with `openssl pkey`"
                            .formatted(file, label));
        }
        try {
            return PrivateKeys.decode(der(block));
        } catch (GeneralSecurityException | IllegalArgumentException malformed) {
            throw new IOException(
                    "%s holds no usable private key (%s): %s"
                            .formatted(file, label, malformed.getMessage()),
                    malformed);
        }
    }

    private static byte[] der(MatchResult block) {
        return Base64.getDecoder().decode(block.group(2).replaceAll("(?m)^.*:.*$|\\s", ""));
    }
}
