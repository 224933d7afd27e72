package io.leme.launcher.machine;

import io.leme.common.digest.Digests;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An invitation as its holder sees it.
///
/// @param pin SHA-256 of the public key of the cluster's CA
record JoinToken(String pin, String secret) {
    private static final Pattern FORM = Pattern.compile("leme1\\.([0-9a-f]{64})\\.([0-9a-f]{32})");

    static JoinToken create(X509Certificate authority, SecureRandom random) {
        return new JoinToken(
                pinOf(authority), "%016x%016x".formatted(random.nextLong(), random.nextLong()));
    }

    static Optional<JoinToken> parse(String text) {
        return Optional.of(FORM.matcher(text))
                .filter(Matcher::matches)
                .map(parts -> new JoinToken(parts.group(1), parts.group(2)));
    }

    String text() {
        return "leme1." + pin + "." + secret;
    }

    /// Stands for the token wherever it is stored.
    String digest() {
        return Digests.sha256Hex(secret);
    }

    Optional<X509Certificate> pinnedAmong(List<X509Certificate> authorities) {
        return authorities.stream().filter(each -> pinOf(each).equals(pin)).findFirst();
    }

    private static String pinOf(X509Certificate authority) {
        return Digests.sha256Hex(authority.getPublicKey().getEncoded());
    }

    @Override
    public String toString() {
        return "token for the CA " + pin;
    }
}
