package io.leme.gateway.authn;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.meta.NamespacedName;
import io.leme.gateway.meta.format.NameRules;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/// Issues and verifies service account tokens, which are JSON web tokens (RFC 7519). A token is
/// valid if it has not expired, is issued for one of the accepted audiences, and its account and
/// the object that it is bound to still exist. The older tokens in secrets are verified too.
///
/// Threads: any.
public final class ServiceAccountTokens implements Authenticator {
    private static final int PARTS = 3;
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Base64.Encoder ENCODER = Base64.getUrlEncoder().withoutPadding();
    private static final String KUBERNETES_CLAIM = "kubernetes.io";
    private static final String USER_PREFIX = "system:serviceaccount:";

    private final TokenKeys keys;
    private final TokenScope scope;
    private final InstantSource clock;
    private final Supplier<UUID> ids;
    private final TokenSubjects subjects;
    private final Optional<String> keyId;
    private final SignedPayloads signed;

    /// @param ids generates the ids of tokens
    public ServiceAccountTokens(
            TokenKeys keys,
            TokenScope scope,
            InstantSource clock,
            Supplier<UUID> ids,
            TokenObjects objects) {
        this.keys = keys;
        this.scope = scope;
        this.clock = clock;
        this.ids = ids;
        this.subjects = new TokenSubjects(objects, clock);
        this.keyId = keys.id();
        this.signed = new SignedPayloads(clock);
    }

    /// The names of the gateway as an audience.
    public List<String> ownAudiences() {
        return scope.audiences();
    }

    /// The first name of the issuer, which new tokens have.
    public String issuer() {
        return scope.issuers().getFirst();
    }

    /// The public keys that verify tokens, as a JSON Web Key Set.
    public ObjectNode publicKeys() {
        return JsonWebKeys.set(keys.verifying());
    }

    /// The algorithms of all keys.
    public List<String> algorithms() {
        return keys.verifying().stream()
                .map(key -> SigningAlgorithm.of(key).name())
                .distinct()
                .sorted()
                .toList();
    }

    /// Signs a token.
    public String issue(ServiceAccountClaims claims) {
        ObjectNode header = JsonNodeFactory.instance.objectNode().put("alg", keys.algorithm());
        keyId.ifPresent(id -> header.put("kid", id));
        String signed = encoded(text(header)) + "." + encoded(text(payload(claims)));
        try {
            return signed + "." + ENCODER.encodeToString(keys.sign(signed));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the key of service accounts can't sign", e);
        }
    }

    private ObjectNode payload(ServiceAccountClaims claims) {
        ObjectNode payload = JsonNodeFactory.instance.objectNode();
        claims.audiences().forEach(payload.putArray("aud")::add);
        payload.put("exp", claims.expiresAt().getEpochSecond());
        payload.put("iat", claims.issuedAt().getEpochSecond());
        payload.put("iss", scope.issuers().getFirst());
        payload.put("jti", ids.get().toString());
        ObjectNode claim = payload.putObject(KUBERNETES_CLAIM);
        claim.put("namespace", claims.account().namespace());
        for (ServiceAccountClaims.Bound bound : claims.boundTo()) {
            ObjectNode reference = claim.putObject(bound.kind().toLowerCase(Locale.ROOT));
            reference.put("name", bound.name());
            if (!bound.uid().isEmpty()) {
                reference.put("uid", bound.uid());
            }
        }
        claim.putObject("serviceaccount")
                .put("name", claims.account().name())
                .put("uid", claims.uid());
        payload.put("nbf", claims.issuedAt().getEpochSecond());
        payload.put("sub", userName(claims.account()));
        return payload;
    }

    private static String text(ObjectNode tree) {
        try {
            return JSON.writeValueAsString(tree);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a tree can always be written", e);
        }
    }

    @Override
    public AuthenticationResult authenticate(Credentials credentials) {
        String token = credentials.bearerToken().orElse("");
        String[] parts = token.split("\\.", -1);
        if (parts.length != PARTS) {
            return new AuthenticationResult.Absent();
        }
        try {
            Optional<JsonNode> payload = signed.find(token);
            if (payload.isEmpty()) {
                if (!isSigned(parts)) {
                    return new AuthenticationResult.Refused(
                            "the token is not signed by this issuer");
                }
                payload = Optional.of(JSON.readTree(Base64.getUrlDecoder().decode(parts[1])));
                signed.add(token, payload.get());
            }
            return SecretTokens.isOne(payload.get())
                    ? verifySecretToken(token, payload.get(), credentials.audiences())
                    : verify(payload.get(), credentials.audiences());
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            return new AuthenticationResult.Refused("the token can't be read: " + e.getMessage());
        }
    }

    private boolean isSigned(String[] parts) throws GeneralSecurityException, IOException {
        JsonNode header = JSON.readTree(Base64.getUrlDecoder().decode(parts[0]));
        return keys.verify(
                header.path("alg").asText(""),
                parts[0] + "." + parts[1],
                Base64.getUrlDecoder().decode(parts[2]));
    }

    private AuthenticationResult verify(JsonNode payload, List<String> audiences) {
        long now = clock.instant().getEpochSecond();
        List<String> own = payload.path("aud").valueStream().map(each -> each.asText("")).toList();
        List<String> matching = scope.matching(own, audiences);
        if (!scope.issuers().contains(payload.path("iss").asText("")) || matching.isEmpty()) {
            return new AuthenticationResult.Refused("the token is for others");
        }
        if (payload.path("exp").asLong(0) <= now || payload.path("nbf").asLong(0) > now) {
            return new AuthenticationResult.Refused(
                    "the token is good until "
                            + Instant.ofEpochSecond(payload.path("exp").asLong(0)));
        }
        JsonNode claim = payload.path(KUBERNETES_CLAIM);
        var account =
                new NamespacedName(
                        claim.path("namespace").asText(""),
                        claim.path("serviceaccount").path("name").asText(""));
        Optional<String> fault = subjects.fault(claim);
        if (fault.isPresent()) {
            return new AuthenticationResult.Refused(fault.get());
        }
        String uid = claim.path("serviceaccount").path("uid").asText("");
        return new AuthenticationResult.Known(
                user(account, uid).with(TokenSubjects.extra(payload, claim)), matching);
    }

    /// A token without an audience is for the gateway.
    private AuthenticationResult verifySecretToken(
            String token, JsonNode payload, List<String> audiences) {
        List<String> matching = scope.matching(scope.audiences(), audiences);
        if (matching.isEmpty()) {
            return new AuthenticationResult.Refused("the token is for others");
        }
        return new SecretTokens(subjects)
                .account(token, payload)
                .<AuthenticationResult>map(account ->
                        new AuthenticationResult.Known(
                                user(account.name(), account.uid()), matching))
                .orElseGet(() ->
                        new AuthenticationResult.Refused("the secret of the token has another"));
    }

    /// The user that a service account authenticates as.
    ///
    /// @param uid of the account; empty if unknown
    public static User user(NamespacedName account, String uid) {
        return User.authenticated(userName(account), uid, groups(account.namespace()));
    }

    /// The groups of all service accounts of a namespace.
    public static List<String> groups(String namespace) {
        return List.of("system:serviceaccounts", "system:serviceaccounts:" + namespace);
    }

    /// The service account with this user name; empty if the name is not that of a service account.
    public static Optional<NamespacedName> account(String userName) {
        if (!userName.startsWith(USER_PREFIX)) {
            return Optional.empty();
        }
        String[] parts = userName.substring(USER_PREFIX.length()).split(":", -1);
        boolean valid =
                parts.length == 2
                        && NameRules.dnsLabel(parts[0]).isEmpty()
                        && NameRules.dnsSubdomain(parts[1]).isEmpty();
        return valid ? Optional.of(new NamespacedName(parts[0], parts[1])) : Optional.empty();
    }

    /// The user name of a service account.
    public static String userName(NamespacedName account) {
        return USER_PREFIX + account.namespace() + ":" + account.name();
    }

    private static String encoded(String text) {
        return ENCODER.encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
