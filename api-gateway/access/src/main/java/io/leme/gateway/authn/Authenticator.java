package io.leme.gateway.authn;

import java.util.List;

/// Verifies one kind of credentials. Implementations are thread-safe.
@FunctionalInterface
public interface Authenticator {
    /// Verifies credentials. May wait for a webhook, or for new keys of an OpenID issuer.
    AuthenticationResult authenticate(Credentials credentials);

    /// Gives this result to callers without credentials. As in kube-apiserver, a certificate that
    /// is neither accepted nor refused counts as none, while a token always counts.
    default Authenticator orWithoutCredentials(AuthenticationResult anonymous) {
        return credentials -> {
            AuthenticationResult result = authenticate(credentials);
            return result instanceof AuthenticationResult.Absent
                            && credentials.bearerToken().isEmpty()
                    ? anonymous
                    : result;
        };
    }

    /// Tries each authenticator until one accepts the credentials. If none does, the last refusal
    /// is the result: one valid credential of several is enough, but an invalid one alone differs
    /// from none.
    static Authenticator firstOf(List<Authenticator> authenticators) {
        List<Authenticator> chain = List.copyOf(authenticators);
        return credentials -> {
            AuthenticationResult result = new AuthenticationResult.Absent();
            for (Authenticator each : chain) {
                switch (each.authenticate(credentials)) {
                    case AuthenticationResult.Known known -> {
                        return known;
                    }
                    case AuthenticationResult.Refused refused -> result = refused.after(result);
                    case AuthenticationResult.AnonymousOn anonymous -> result = anonymous;
                    case AuthenticationResult.Absent _ -> {}
                }
            }
            return result;
        };
    }
}
