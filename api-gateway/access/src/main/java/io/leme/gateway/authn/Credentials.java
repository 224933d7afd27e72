package io.leme.gateway.authn;

import io.leme.machinery.meta.User;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/// The credentials of a request.
///
/// @param certificates certificate chain of the TLS handshake, the caller's own first; the caller
///   has proven possession of the key, but the signatures have not been verified yet; empty without
///   a client certificate
/// @param bearerToken token of the `Authorization` header, or of a WebSocket subprotocol
/// @param audiences a token has to be issued for one of these; empty for the gateway itself
/// @param proxiedUser whom the headers of a front proxy name; nothing has been verified yet
public record Credentials(
        List<X509Certificate> certificates,
        Optional<String> bearerToken,
        List<String> audiences,
        Optional<User> proxiedUser) {
    public Credentials {
        certificates = List.copyOf(certificates);
        audiences = List.copyOf(audiences);
    }

    public Credentials(
            List<X509Certificate> certificates,
            Optional<String> bearerToken,
            List<String> audiences) {
        this(certificates, bearerToken, audiences, Optional.empty());
    }

    /// Credentials for the gateway itself as audience.
    public Credentials(List<X509Certificate> certificates, Optional<String> bearerToken) {
        this(certificates, bearerToken, List.of());
    }

    /// These credentials of a caller who claims to speak for a user.
    public Credentials speakingFor(User user) {
        return new Credentials(certificates, bearerToken, audiences, Optional.of(user));
    }

    /// The token in the value of an `Authorization` header. As in kube-apiserver, it is the word
    /// after `Bearer` and one space, and what follows it is ignored.
    public static Optional<String> bearerTokenIn(String authorization) {
        String[] words = authorization.strip().split(" ", 3);
        return words.length > 1 && words[0].equalsIgnoreCase("bearer") && !words[1].isEmpty()
                ? Optional.of(words[1])
                : Optional.empty();
    }

    @Override
    public String toString() {
        String token = bearerToken.isPresent() ? ", a token]" : "]";
        return "Credentials[" + certificates.size() + " certificates" + token;
    }
}
