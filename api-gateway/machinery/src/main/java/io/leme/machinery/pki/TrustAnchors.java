package io.leme.machinery.pki;

import io.leme.common.pem.PemBlock;
import io.leme.common.x509.ParsedCertificate;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateParsingException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Checks the certificates of a ClusterTrustBundle, in the words of kube-apiserver.
public final class TrustAnchors {
    private TrustAnchors() {}

    /// Why a text is not a list of different certificates of authorities; empty if it is.
    public static List<String> problems(String pem) {
        List<String> problems = new ArrayList<>();
        Map<ByteBuffer, List<String>> places = new LinkedHashMap<>();
        List<PemBlock> blocks = PemBlock.strict(pem.getBytes(StandardCharsets.UTF_8));
        for (int i = 0; i < blocks.size(); i++) {
            String index = Integer.toString(i);
            problem(blocks.get(i)).ifPresent(why -> problems.add("entry " + index + " " + why));
            places.computeIfAbsent(ByteBuffer.wrap(blocks.get(i).der()), _ -> new ArrayList<>())
                    .add(index);
        }
        if (blocks.isEmpty()) {
            return List.of("at least one trust anchor must be provided");
        }
        if (!problems.isEmpty()) {
            return problems;
        }
        return places.values().stream()
                .filter(indices -> indices.size() > 1)
                .map(indices ->
                        "duplicate trust anchor (indices [" + String.join(" ", indices) + "])")
                .toList();
    }

    private static Optional<String> problem(PemBlock block) {
        if (!block.label().equals("CERTIFICATE")) {
            return Optional.of("has bad block type: " + block.label());
        }
        if (block.hasHeaders()) {
            return Optional.of("has PEM block headers");
        }
        try {
            return new ParsedCertificate(block.der()).isAuthority()
                    ? Optional.empty()
                    : Optional.of("does not have the CA bit set");
        } catch (CertificateParsingException _) {
            return Optional.of("does not parse as X.509");
        }
    }
}
