package io.leme.gateway.review;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.authn.AuthenticationResult;
import io.leme.gateway.authn.Authenticator;
import io.leme.gateway.authn.Credentials;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.Rule;
import io.leme.gateway.authz.rbac.PolicyRules;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.JsonFields;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.TextList;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiErrors;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/// The review resources of the authentication and authorization APIs.
public final class Reviews {
    private static final GroupVersion AUTHENTICATION =
            new GroupVersion("authentication.k8s.io", "v1");
    private static final GroupVersion AUTHORIZATION =
            new GroupVersion("authorization.k8s.io", "v1");

    private final InstantSource clock;
    private final Authorizer authorizer;

    private final Authenticator authenticator;
    private final AdmissionChain admission;

    /// @param admission sees each review as the creation of an object, before it is evaluated
    public Reviews(
            Authorizer authorizer,
            Authenticator authenticator,
            AdmissionChain admission,
            InstantSource clock) {
        this.clock = clock;
        this.authorizer = authorizer;
        this.authenticator = authenticator;
        this.admission = admission;
    }

    /// The resources for the catalog.
    public List<Resource> resources() {
        return List.of(
                resource(
                        AUTHENTICATION.kind("SelfSubjectReview"), _ -> {}, this::selfSubjectReview),
                resource(
                        AUTHENTICATION.kind("TokenReview"),
                        Reviews::requireToken,
                        this::tokenReview),
                resource(
                        AUTHORIZATION.kind("SelfSubjectAccessReview"),
                        AccessReviewValidation::ofSelf,
                        this::selfSubjectAccessReview),
                resource(
                        AUTHORIZATION.kind("SelfSubjectRulesReview"),
                        Reviews::requireNamespace,
                        this::selfSubjectRulesReview),
                resource(
                        AUTHORIZATION.kind("SubjectAccessReview"),
                        AccessReviewValidation::ofSubject,
                        this::subjectAccessReview),
                new ReviewResource(
                        AUTHORIZATION.kind("LocalSubjectAccessReview"),
                        true,
                        admission,
                        AccessReviewValidation::ofNamespace,
                        this::subjectAccessReview));
    }

    private Resource resource(
            GroupVersionKind kind,
            Consumer<ObjectNode> validation,
            ReviewResource.Evaluator evaluator) {
        return new ReviewResource(kind, false, admission, validation, evaluator);
    }

    private void selfSubjectReview(RequestContext context, ObjectNode review) {
        review.putObject("metadata")
                .put("creationTimestamp", KubernetesTime.seconds(clock.instant()));
        context.requester().writeTo(review.putObject("status").putObject("userInfo"));
    }

    private static void requireToken(ObjectNode review) {
        if (text(review.path("spec"), "token").isEmpty()) {
            throw ApiErrors.badRequest("token is required for TokenReview in authentication");
        }
    }

    /// Reads the token as if it came in an `Authorization` header, so a trailing line feed is
    /// ignored. The token has to be for the gateway, unless the review names other audiences.
    private void tokenReview(RequestContext context, ObjectNode review) {
        JsonNode spec = review.path("spec");
        Optional<String> token = Credentials.bearerTokenIn("Bearer " + text(spec, "token"));
        AuthenticationResult result =
                token.isEmpty()
                        ? AuthenticationResult.INVALID_TOKEN
                        : authenticator.authenticate(
                                new Credentials(
                                        List.of(), token, TextList.of(spec.path("audiences"))));
        ObjectNode status = review.putObject("status");
        if (result instanceof AuthenticationResult.Known(User user, List<String> audiences, _, _)) {
            status.put("authenticated", true);
            user.writeTo(status.putObject("user"));
            audiences.forEach(status.putArray("audiences")::add);
        } else {
            status.putObject("user");
            status.put("error", error(result));
        }
    }

    /// In kube-apiserver's form, which people search for.
    private static String error(AuthenticationResult result) {
        String invalid = AuthenticationResult.INVALID_TOKEN.reason();
        return result instanceof AuthenticationResult.Refused(String reason, _)
                        && !reason.equals(invalid)
                ? List.of(invalid, reason).toString()
                : invalid;
    }

    private void selfSubjectAccessReview(RequestContext context, ObjectNode review) {
        setAccessStatus(context.requester(), review);
    }

    private static void requireNamespace(ObjectNode review) {
        if (text(review.path("spec"), "namespace").isEmpty()) {
            throw ApiErrors.badRequest("no namespace on request");
        }
    }

    private void selfSubjectRulesReview(RequestContext context, ObjectNode review) {
        User user = context.requester();
        String namespace = text(review.path("spec"), "namespace");
        review.putObject("metadata");
        review.putObject("spec");
        ObjectNode status = review.putObject("status");
        ArrayNode resources = status.putArray("resourceRules");
        ArrayNode paths = status.putArray("nonResourceRules");
        for (Rule rule : authorizer.rules(user, namespace)) {
            ArrayNode rules =
                    switch (rule) {
                        case Rule.OnResources _ -> resources;
                        case Rule.OnPaths _ -> paths;
                    };
            rules.add(PolicyRules.toJson(rule));
        }
        List<String> errors = authorizer.rulesErrors(user);
        status.put("incomplete", !errors.isEmpty());
        if (!errors.isEmpty()) {
            status.put(
                    "evaluationError", errors.size() == 1 ? errors.getFirst() : errors.toString());
        }
    }

    private void subjectAccessReview(RequestContext context, ObjectNode review) {
        setAccessStatus(subject(review.path("spec")), review);
    }

    private static User subject(JsonNode spec) {
        SortedMap<String, List<String>> extra = new TreeMap<>();
        spec.path("extra")
                .properties()
                .forEach(each -> extra.put(each.getKey(), TextList.of(each.getValue())));
        return new User(
                text(spec, "user"), text(spec, "uid"), TextList.of(spec.path("groups")), extra);
    }

    private void setAccessStatus(User user, ObjectNode review) {
        ObjectNode status = review.putObject("status");
        Decision decision = authorizer.decide(user, action(review.path("spec")));
        status.put("allowed", decision instanceof Decision.Allowed);
        if (decision instanceof Decision.Denied
                || (decision instanceof Decision.Failed failed && failed.denies())) {
            status.put("denied", true);
        }
        List<String> errors = new ArrayList<>();
        if (decision instanceof Decision.Failed) {
            errors.add(decision.reason());
        } else {
            JsonFields.putUnlessEmpty(status, "reason", decision.reason());
        }
        errors.addAll(SelectorAttributes.omissions(review.at("/spec/resourceAttributes")));
        if (!errors.isEmpty()) {
            status.put("evaluationError", String.join("; ", errors));
        }
    }

    private static Action action(JsonNode spec) {
        JsonNode resource = spec.path("resourceAttributes");
        JsonNode path = spec.path("nonResourceAttributes");
        if (path.isObject()) {
            return new Action.OnPath(text(path, "verb"), text(path, "path"));
        }
        return new Action.OnResource(
                text(resource, "verb"),
                text(resource, "group"),
                text(resource, "resource"),
                text(resource, "subresource"),
                text(resource, "namespace"),
                text(resource, "name"),
                text(resource, "version").isEmpty() ? Rule.ALL : text(resource, "version"),
                SelectorAttributes.read(resource));
    }

    private static String text(JsonNode node, String field) {
        return node.path(field).asText("");
    }
}
