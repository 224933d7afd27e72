package io.leme.gateway.authn;

import io.leme.machinery.meta.User;
import java.time.Instant;
import java.util.List;

/// Takes the user from the request headers if the caller has a front proxy's certificate.
///
/// @param proxies verifies certificates by the authority of the proxies
/// @param allowedNames common names of those certificates; empty for all
public record FrontProxyAuthenticator(CertificateAuthenticator proxies, List<String> allowedNames)
        implements Authenticator {
    public FrontProxyAuthenticator {
        allowedNames = List.copyOf(allowedNames);
    }

    @Override
    public AuthenticationResult authenticate(Credentials credentials) {
        if (credentials.proxiedUser().isEmpty() || credentials.certificates().isEmpty()) {
            return new AuthenticationResult.Absent();
        }
        User user = credentials.proxiedUser().get();
        AuthenticationResult proxy = proxies.authenticate(credentials);
        return switch (proxy) {
            case AuthenticationResult.Known(User holder, _, _, Instant expires) ->
                    believe(holder.name(), user, expires);
            // The certificate is valid, but has no common name.
            case AuthenticationResult.Absent _ -> believe("", user, Instant.MAX);
            case AuthenticationResult.Refused _, AuthenticationResult.AnonymousOn _ -> proxy;
        };
    }

    private AuthenticationResult believe(String commonName, User user, Instant expires) {
        return allowedNames.isEmpty() || allowedNames.contains(commonName)
                ? new AuthenticationResult.Known(user, List.of(), expires)
                : new AuthenticationResult.Refused(
                        "x509: subject with cn=" + commonName + " is not in the allowed list");
    }
}
