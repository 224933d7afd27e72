package io.leme.gateway.authn;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Checks that the objects in the `kubernetes.io` claim of a token still exist: its service
/// account, and the pod, secret or node that it is bound to.
///
/// As in kube-apiserver, an object that is being deleted counts for another minute, so that a pod
/// can use its token while it stops. The node of a pod's token only informs.
record TokenSubjects(TokenObjects objects, InstantSource clock) {
    private static final Duration DELETION_LEEWAY = Duration.ofMinutes(1);
    private static final String EXTRA_PREFIX = "authentication.kubernetes.io/";

    /// @throws AccessRuleException with the text of kube-apiserver, if the token is not valid any
    ///   more
    void require(JsonNode claim) throws AccessRuleException {
        String namespace = claim.path("namespace").asText("");
        JsonNode reference = claim.path("serviceaccount");
        NamespacedName name = name(namespace, reference);
        if (isDeleted(account(objects, name, reference.path("uid").asText("")))) {
            throw deleted(name);
        }
        if (claim.hasNonNull("validatingwebhookconfiguration")
                || claim.hasNonNull("mutatingwebhookconfiguration")) {
            throw new AccessRuleException("tokens that are bound to webhooks can't be verified");
        }
        if (claim.hasNonNull("secret")) {
            requireBound("secret", namespace, claim);
        }
        if (claim.hasNonNull("pod")) {
            requireBound("pod", namespace, claim);
        } else if (claim.hasNonNull("node")) {
            requireBound("node", "", claim);
        }
    }

    private static NamespacedName name(String namespace, JsonNode reference)
            throws AccessRuleException {
        String name = reference.path("name").asText("");
        if (name.isEmpty()) {
            throw new AccessRuleException("the token refers to an object without a name");
        }
        return new NamespacedName(namespace, name);
    }

    /// The metadata of the service account with this name and uid.
    static ObjectMeta account(TokenObjects objects, NamespacedName name, String uid)
            throws AccessRuleException {
        Optional<ObjectMeta> found = objects.find("serviceaccounts", name).map(ObjectMeta::of);
        if (found.isEmpty()) {
            throw new AccessRuleException("serviceaccounts \"" + name.name() + "\" not found");
        }
        if (!found.get().uid().equals(uid)) {
            throw new AccessRuleException(
                    "service account UID (%s) does not match claim (%s)"
                            .formatted(found.get().uid(), uid));
        }
        return found.get();
    }

    static AccessRuleException deleted(NamespacedName account) {
        return new AccessRuleException(
                "service account %s/%s has been deleted"
                        .formatted(account.namespace(), account.name()));
    }

    private void requireBound(String kind, String namespace, JsonNode claim)
            throws AccessRuleException {
        NamespacedName name = name(namespace, claim.path(kind));
        String uid = claim.path(kind).path("uid").asText("");
        Optional<ObjectMeta> found = objects.find(kind + "s", name).map(ObjectMeta::of);
        if (found.isPresent() && !found.get().uid().equals(uid)) {
            throw new AccessRuleException(
                    "%s UID (%s) does not match service account %s ref claim (%s)"
                            .formatted(kind, found.get().uid(), kind, uid));
        }
        if (found.isEmpty() || isDeleted(found.get())) {
            throw new AccessRuleException("service account token has been invalidated");
        }
    }

    private boolean isDeleted(ObjectMeta meta) {
        Instant limit = clock.instant().minus(DELETION_LEEWAY);
        return meta.deletionTimestamp().filter(limit::isAfter).isPresent();
    }

    /// The claims of a token about itself and the objects that it is bound to, as the `extra` of
    /// its user.
    static Map<String, List<String>> extra(JsonNode payload, JsonNode claim) {
        Map<String, List<String>> extra = new TreeMap<>();
        put(extra, "credential-id", "JTI=", payload.path("jti"));
        for (String kind : List.of("node", "pod")) {
            put(extra, kind + "-name", "", claim.path(kind).path("name"));
            put(extra, kind + "-uid", "", claim.path(kind).path("uid"));
        }
        return extra;
    }

    private static void put(
            Map<String, List<String>> extra, String key, String prefix, JsonNode value) {
        if (!value.asText("").isEmpty()) {
            extra.put(EXTRA_PREFIX + key, List.of(prefix + value.asText()));
        }
    }
}
