package io.leme.gateway.authn;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.User;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Authenticates nodes that join a cluster by their bootstrap token, `ID.SECRET`. It is in the
/// secret `bootstrap-token-ID` of the namespace `kube-system`, which `kubeadm token create` writes.
///
/// Threads: any.
///
/// @param scope has the names of the gateway as an audience, for which alone the tokens are
public record BootstrapTokenAuthenticator(
        TokenObjects objects, TokenScope scope, InstantSource clock) implements Authenticator {
    private static final Pattern TOKEN = Pattern.compile("([a-z0-9]{6})\\.([a-z0-9]{16})");
    private static final Pattern GROUP =
            Pattern.compile("system:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]");
    private static final String TYPE = "bootstrap.kubernetes.io/token";
    private static final String EXPIRATION = "expiration";

    @Override
    public AuthenticationResult authenticate(Credentials credentials) {
        Matcher token = TOKEN.matcher(credentials.bearerToken().orElse(""));
        List<String> audiences = scope.matching(scope.audiences(), credentials.audiences());
        if (!token.matches() || audiences.isEmpty()) {
            return new AuthenticationResult.Absent();
        }
        String id = token.group(1);
        Optional<ObjectNode> secret =
                objects.find("secrets", new NamespacedName("kube-system", "bootstrap-token-" + id));
        if (secret.isEmpty() || !isValid(secret.get(), id, token.group(2))) {
            return new AuthenticationResult.Refused("the bootstrap token is not valid");
        }
        Optional<List<String>> groups = groups(SecretData.get(secret.get(), "auth-extra-groups"));
        if (groups.isEmpty()) {
            return new AuthenticationResult.Refused(
                    "the secret of the bootstrap token has groups outside system:bootstrappers");
        }
        return new AuthenticationResult.Known(
                User.authenticated("system:bootstrap:" + id, "", groups.get()),
                audiences,
                expiry(secret.get()));
    }

    private boolean isValid(ObjectNode secret, String id, String value) {
        return secret.path("type").asText("").equals(TYPE)
                && !ObjectMeta.of(secret).isTerminating()
                && isSame(SecretData.get(secret, "token-secret"), value)
                && SecretData.get(secret, "token-id").equals(id)
                && clock.instant().isBefore(expiry(secret))
                && SecretData.get(secret, "usage-bootstrap-authentication").equals("true");
    }

    /// Compares in a time that tells nothing about the correct characters of a guess.
    private static boolean isSame(String expected, String actual) {
        return MessageDigest.isEqual(
                expected.getBytes(StandardCharsets.UTF_8), actual.getBytes(StandardCharsets.UTF_8));
    }

    /// A token whose expiry time can't be read has expired.
    private static Instant expiry(ObjectNode secret) {
        String expiration = SecretData.get(secret, EXPIRATION);
        return expiration.isEmpty()
                ? Instant.MAX
                : KubernetesTime.parse(expiration).orElse(Instant.MIN);
    }

    /// The groups of a token, sorted; empty if one of them is not for bootstrappers.
    private static Optional<List<String>> groups(String extra) {
        var groups = new TreeSet<String>(List.of("system:bootstrappers"));
        for (String group : extra.isEmpty() ? new String[0] : extra.split(",", -1)) {
            if (!GROUP.matcher(group).matches()) {
                return Optional.empty();
            }
            groups.add(group);
        }
        return Optional.of(new ArrayList<>(groups));
    }
}
