package io.leme.gateway.kind.core;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.authn.ServiceAccountClaims;
import io.leme.gateway.authn.ServiceAccountTokens;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.ResourceDefinition.Subresource;
import io.leme.gateway.registry.SubresourceAction;
import io.leme.machinery.meta.GroupKind;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.TextList;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.view.PodView;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/// `serviceaccounts/token`: issues a token for a service account. It is valid for at least ten
/// minutes, by default for an hour, and can be bound to a pod, secret or node.
public final class TokenRequests implements SubresourceAction {
    /// The definition of the subresource.
    static final Subresource SUBRESOURCE =
            new Subresource(
                    "token",
                    new GroupVersionKind("authentication.k8s.io", "v1", "TokenRequest"),
                    List.of("create"));

    private static final GroupVersionResource ACCOUNTS =
            new GroupVersionResource("", "v1", "serviceaccounts");
    private static final GroupKind KIND = new GroupKind("authentication.k8s.io", "TokenRequest");
    private static final long MIN_SECONDS = 600;
    private static final long DEFAULT_SECONDS = 3600;
    private static final long MAX_SECONDS = 1L << 32;

    private final ObjectLookup objects;
    private final ServiceAccountTokens tokens;
    private final InstantSource clock;

    public TokenRequests(ObjectLookup objects, ServiceAccountTokens tokens, InstantSource clock) {
        this.objects = objects;
        this.tokens = tokens;
        this.clock = clock;
    }

    @Override
    public ObjectNode perform(
            RequestContext context, NamespacedName name, ObjectNode body, WriteOptions options) {
        requireName(name, ObjectMeta.of(body));
        ObjectNode account =
                objects.find(ACCOUNTS, name)
                        .orElseThrow(
                                () -> ApiErrors.notFound(ACCOUNTS.groupResource(), name.name()));
        requireUid(name, ObjectMeta.of(body), ObjectMeta.of(account).uid());
        ObjectNode spec = body.withObjectProperty("spec");
        long asked = spec.path("expirationSeconds").asLong(DEFAULT_SECONDS);
        requireLifetime(asked);
        long seconds = limited(asked, context);
        List<String> audiences = new ArrayList<>(TextList.of(spec.path("audiences")));
        if (audiences.isEmpty()) {
            audiences.addAll(tokens.ownAudiences());
            tokens.ownAudiences().forEach(spec.putArray("audiences")::add);
        }
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        var claims =
                new ServiceAccountClaims(
                        name,
                        ObjectMeta.of(account).uid(),
                        audiences,
                        bound(spec.path("boundObjectRef"), name),
                        now,
                        now.plusSeconds(seconds));
        spec.put("expirationSeconds", seconds);
        ObjectMeta.of(body).set("name", name.name());
        ObjectMeta.of(body).set("namespace", name.namespace());
        ObjectMeta.of(body).set("uid", claims.uid());
        body.withObject("/metadata").put("creationTimestamp", KubernetesTime.seconds(now));
        body.putObject("status")
                .put("token", tokens.issue(claims))
                .put("expirationTimestamp", KubernetesTime.seconds(claims.expiresAt()));
        return body;
    }

    /// The body may omit the name of the account, but not name another one.
    private static void requireName(NamespacedName account, ObjectMeta meta) {
        if (!meta.name().isEmpty() && !meta.name().equals(account.name())) {
            var error =
                    FieldError.invalid(
                            "metadata.name",
                            meta.name(),
                            "must match the service account name if specified");
            throw ApiErrors.invalid(KIND, account.name(), List.of(error));
        }
    }

    private static void requireUid(NamespacedName account, ObjectMeta meta, String uid) {
        if (!meta.uid().isEmpty() && !meta.uid().equals(uid)) {
            throw ApiErrors.conflict(
                    new GroupResource(KIND.group(), KIND.kind()),
                    account.name(),
                    ("the UID in the token request (%s) does not match the UID of the service"
                                    + " account (%s)")
                            .formatted(meta.uid(), uid));
        }
    }

    private static void requireLifetime(long seconds) {
        String wrong = "";
        if (seconds < MIN_SECONDS) {
            wrong = "may not specify a duration less than 10 minutes";
        } else if (seconds > MAX_SECONDS) {
            wrong = "may not specify a duration larger than 2^32 seconds";
        }
        if (!wrong.isEmpty()) {
            var error = FieldError.invalid("spec.expirationSeconds", seconds, wrong);
            throw ApiErrors.invalid(KIND, "", List.of(error));
        }
    }

    private long limited(long asked, RequestContext context) {
        long most = tokens.maxLifetime().map(Duration::toSeconds).orElse(MAX_SECONDS);
        if (asked > most) {
            context.warnings()
                    .accept(
                            "requested expiration of %d seconds shortened to %d seconds"
                                    .formatted(asked, most));
        }
        return Math.min(asked, most);
    }

    /// The object that a token is bound to has to exist, and a pod has to run as the account.
    private List<ServiceAccountClaims.Bound> bound(JsonNode reference, NamespacedName account) {
        if (!reference.isObject()) {
            return List.of();
        }
        String kind = reference.path("kind").asText("");
        String name = reference.path("name").asText("");
        GroupVersionResource resource =
                boundResource(reference.path("apiVersion").asText(""), kind);
        requireObjectName(name);
        String place = kind.equals("Node") ? "" : account.namespace();
        ObjectNode object =
                objects.find(resource, new NamespacedName(place, name))
                        .orElseThrow(() -> ApiErrors.notFound(resource.groupResource(), name));
        var pod = new PodView(object);
        if (kind.equals("Pod") && !pod.serviceAccountName().equals(account.name())) {
            throw ApiErrors.badRequest(
                    "cannot bind token for serviceaccount \""
                            + account.name()
                            + "\" to pod running with different serviceaccount name.");
        }
        String uid = ObjectMeta.of(object).uid();
        String asked = reference.path("uid").asText("");
        if (!asked.isEmpty() && !asked.equals(uid)) {
            throw ApiErrors.conflict(
                    new GroupResource("", kind),
                    name,
                    "the UID in the bound object reference (%s) does not match the UID in record."
                                    .formatted(asked)
                            + " The object might have been deleted and then recreated");
        }
        var bound = new ServiceAccountClaims.Bound(kind, name, uid);
        String node = pod.nodeName();
        return kind.equals("Pod") && !node.isEmpty() ? List.of(node(node), bound) : List.of(bound);
    }

    private static void requireObjectName(String name) {
        if (name.isEmpty()) {
            throw ApiErrors.badRequest("Name parameter required.");
        }
        List<String> problems = NameRules.pathSegment(name);
        if (!problems.isEmpty()) {
            throw ApiErrors.invalidName(name, problems);
        }
    }

    /// The node of a pod, of which its token tells. It may be gone already.
    private ServiceAccountClaims.Bound node(String name) {
        String uid = objects.node(name).map(node -> ObjectMeta.of(node).uid()).orElse("");
        return new ServiceAccountClaims.Bound("Node", name, uid);
    }

    private static GroupVersionResource boundResource(String apiVersion, String kind) {
        String plural =
                switch (kind) {
                    case "Pod" -> "pods";
                    case "Secret" -> "secrets";
                    case "Node" -> "nodes";
                    default -> "";
                };
        if (plural.isEmpty() || apiVersion.contains("/")) {
            throw ApiErrors.badRequest(
                    "cannot bind token to object of type %s%s, Kind=%s"
                            .formatted(apiVersion.contains("/") ? "" : "/", apiVersion, kind));
        }
        return new GroupVersionResource("", "v1", plural);
    }
}
