package io.leme.gateway.authn;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.jwt.JsonWebKeys;
import io.leme.common.jwt.JsonWebToken;
import io.leme.common.jwt.SigningAlgorithm;
import io.leme.machinery.audit.AuditAnnotations;
import io.leme.machinery.meta.JsonFields;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.status.GoText;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Issues and verifies service account tokens, which are JSON web tokens (RFC 7519). A token is
/// valid if it has not expired, is issued for one of the accepted audiences, and its account and
/// the object that it is bound to still exist. The older tokens in secrets are verified too.
///
/// Threads: any.
public final class ServiceAccountTokens implements Authenticator {
    /// Allowed for the times of a token, because the clocks of gateways differ.
    private static final long LEEWAY_SECONDS = 60;

    private static final String KUBERNETES_CLAIM = "kubernetes.io";
    private static final String WARN_AFTER = "warnafter";
    private static final Duration EXTENDED_LIFETIME = Duration.ofDays(365);
    private static final String USER_PREFIX = "system:serviceaccount:";

    private final TokenScope scope;
    private final InstantSource clock;
    private final Supplier<UUID> ids;
    private final TokenSubjects subjects;
    private volatile KeysInUse current;

    /// Keys, and what has been computed with them.
    private static final class KeysInUse {
        private final TokenKeys keys;
        private final SignedPayloads signed;

        /// Computed for the first token, because it takes a signature, which would delay the start.
        private volatile @Nullable Map<String, String> header;

        KeysInUse(TokenKeys keys, InstantSource clock) {
            this.keys = keys;
            this.signed = new SignedPayloads(clock);
        }
    }

    /// @param ids generates the ids of tokens
    public ServiceAccountTokens(
            TokenKeys keys,
            TokenScope scope,
            InstantSource clock,
            Supplier<UUID> ids,
            TokenObjects objects) {
        this.scope = scope;
        this.clock = clock;
        this.ids = ids;
        this.subjects = new TokenSubjects(objects, clock);
        this.current = new KeysInUse(keys, clock);
    }

    /// Replaces the keys, and has all signatures verified again.
    public void use(TokenKeys keys) {
        current = new KeysInUse(keys, clock);
    }

    /// The names of the gateway as an audience.
    public List<String> ownAudiences() {
        return scope.audiences();
    }

    /// The longest lifetime of a new token; empty if there is no limit.
    public Optional<Duration> maxLifetime() {
        return scope.maxLifetime();
    }

    /// The first name of the issuer, which new tokens have.
    public String issuer() {
        return scope.issuers().getFirst();
    }

    /// The public keys that verify tokens, as a JSON Web Key Set.
    public ObjectNode publicKeys() {
        return JsonWebKeys.set(current.keys.verifying());
    }

    /// The algorithms of all keys.
    public List<String> algorithms() {
        return current.keys.verifying().stream()
                .map(key -> SigningAlgorithm.of(key).name())
                .distinct()
                .sorted()
                .toList();
    }

    /// Signs a token. If its expiration is extended, its use after the time that was asked for is
    /// audited.
    public String issue(ServiceAccountClaims claims) {
        ObjectNode payload = payload(claims);
        if (scope.extendExpiration() && claims.isMounted(scope.audiences())) {
            payload.withObjectProperty(KUBERNETES_CLAIM).set(WARN_AFTER, payload.get("exp"));
            payload.put("exp", claims.issuedAt().plus(EXTENDED_LIFETIME).getEpochSecond());
        }
        AuditAnnotations.current()
                .add(
                        "authentication.kubernetes.io/issued-credential-id",
                        "JTI=" + payload.path("jti").asText());
        KeysInUse used = current;
        Map<String, String> known = used.header;
        if (known == null) {
            known = used.keys.header();
            used.header = known;
        }
        return used.keys.sign(known, payload.toString());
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
            JsonFields.putUnlessEmpty(reference, "uid", bound.uid());
        }
        claim.putObject("serviceaccount")
                .put("name", claims.account().name())
                .put("uid", claims.uid());
        payload.put("nbf", claims.issuedAt().getEpochSecond());
        payload.put("sub", userName(claims.account()));
        return payload;
    }

    @Override
    public AuthenticationResult authenticate(Credentials credentials) {
        String token = credentials.bearerToken().orElse("");
        try {
            Optional<JsonNode> payload =
                    token.contains(".") ? signedPayload(token) : Optional.empty();
            if (payload.isEmpty()) {
                return new AuthenticationResult.Absent();
            }
            List<String> audiences = audiences(payload.get(), credentials.audiences());
            User user =
                    SecretTokens.isOne(payload.get())
                            ? new SecretTokens(subjects.objects(), clock, scope.lookup())
                                    .user(token, payload.get())
                            : boundUser(payload.get());
            return new AuthenticationResult.Known(
                    user, audiences, TokenClaims.expiry(payload.get(), LEEWAY_SECONDS));
        } catch (AccessRuleException e) {
            return new AuthenticationResult.Refused(String.valueOf(e.getMessage()));
        }
    }

    /// Empty for the tokens of other issuers, whose signatures are not looked at.
    private Optional<JsonNode> signedPayload(String text) throws AccessRuleException {
        KeysInUse used = current;
        Optional<JsonNode> known = used.signed.find(text);
        if (known.isPresent()) {
            return known;
        }
        Optional<JsonWebToken> token = JsonWebToken.parse(text).filter(this::isOwn);
        if (token.isEmpty()) {
            return Optional.empty();
        }
        if (!used.keys.haveSigned(token.get())) {
            throw new AccessRuleException("invalid signature");
        }
        used.signed.add(text, token.get().payload());
        return Optional.of(token.get().payload());
    }

    private boolean isOwn(JsonWebToken token) {
        return scope.issuers().contains(token.issuer()) || SecretTokens.isOne(token.payload());
    }

    /// The accepted audiences of a token. One that names none is for the gateway.
    private List<String> audiences(JsonNode payload, List<String> accepted)
            throws AccessRuleException {
        List<String> named = TokenClaims.audiences(payload);
        if (named.isEmpty()) {
            AuditAnnotations.current()
                    .add("authentication.k8s.io/legacy-token", payload.path("sub").asText(""));
        }
        List<String> own = named.isEmpty() ? scope.audiences() : named;
        List<String> matching = scope.matching(own, accepted);
        if (matching.isEmpty()) {
            throw new AccessRuleException(
                    "token audiences %s is invalid for the target audiences %s"
                            .formatted(
                                    GoText.quoted(own),
                                    GoText.quoted(
                                            accepted.isEmpty() ? scope.audiences() : accepted)));
        }
        return matching;
    }

    private User boundUser(JsonNode payload) throws AccessRuleException {
        requireTimely(payload);
        JsonNode claim = payload.path(KUBERNETES_CLAIM);
        subjects.require(claim);
        long now = clock.instant().getEpochSecond();
        long stale =
                now - TokenClaims.time(claim, WARN_AFTER).filter(time -> time != 0).orElse(now);
        if (stale > 0) {
            AuditAnnotations.current()
                    .add(
                            "authentication.k8s.io/stale-token",
                            "subject: %s, seconds after warning threshold: %d"
                                    .formatted(payload.path("sub").asText(""), stale));
        }
        JsonNode account = claim.path("serviceaccount");
        var name =
                new NamespacedName(
                        claim.path("namespace").asText(""), account.path("name").asText(""));
        return user(name, account.path("uid").asText("")).with(TokenSubjects.extra(payload, claim));
    }

    private void requireTimely(JsonNode payload) throws AccessRuleException {
        long now = clock.instant().getEpochSecond();
        if (TokenClaims.time(payload, "nbf").orElse(now) > now + LEEWAY_SECONDS) {
            throw new AccessRuleException("service account token is not valid yet");
        }
        if (TokenClaims.expiry(payload, LEEWAY_SECONDS).getEpochSecond() <= now) {
            throw new AccessRuleException("service account token has expired");
        }
        if (TokenClaims.time(payload, "iat").orElse(now) > now + LEEWAY_SECONDS) {
            throw new AccessRuleException("service account token is issued in the future");
        }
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
}
