package io.leme.gateway.review;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.Requester;
import io.leme.gateway.authn.AuthenticationResult;
import io.leme.gateway.authn.Authenticator;
import io.leme.gateway.authn.Credentials;
import io.leme.gateway.authn.User;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.Rule;
import io.leme.gateway.authz.rbac.PolicyRules;
import io.leme.gateway.meta.GroupKind;
import io.leme.gateway.meta.GroupVersion;
import io.leme.gateway.meta.ObjectMeta;
import io.leme.gateway.meta.status.ApiErrors;
import io.leme.gateway.meta.status.FieldError;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The review resources of the authentication and authorization APIs.
public final class Reviews {
    private static final GroupVersion AUTHENTICATION =
            new GroupVersion("authentication.k8s.io", "v1");
    private static final GroupVersion AUTHORIZATION =
            new GroupVersion("authorization.k8s.io", "v1");

    private final Authorizer authorizer;

    private final Authenticator authenticator;

    public Reviews(Authorizer authorizer, Authenticator authenticator) {
        this.authorizer = authorizer;
        this.authenticator = authenticator;
    }

    /// The resources for the catalog.
    public List<Resource> resources() {
        return List.of(
                new ReviewResource(AUTHENTICATION, "SelfSubjectReview", Reviews::selfSubjectReview),
                new ReviewResource(AUTHENTICATION, "TokenReview", this::tokenReview),
                new ReviewResource(
                        AUTHORIZATION, "SelfSubjectAccessReview", this::selfSubjectAccessReview),
                new ReviewResource(
                        AUTHORIZATION, "SelfSubjectRulesReview", this::selfSubjectRulesReview),
                new ReviewResource(AUTHORIZATION, "SubjectAccessReview", this::subjectAccessReview),
                new ReviewResource(
                        AUTHORIZATION,
                        "LocalSubjectAccessReview",
                        true,
                        this::localSubjectAccessReview));
    }

    private static void selfSubjectReview(RequestContext context, ObjectNode review) {
        context.requester().writeTo(review.putObject("status").putObject("userInfo"));
    }

    /// Verifies a token like that of a request to the gateway, unless the review names other
    /// audiences.
    private void tokenReview(RequestContext context, ObjectNode review) {
        String token = review.path("spec").path("token").asText("");
        if (token.isEmpty()) {
            throw ApiErrors.badRequest("token is required for TokenReview in authentication");
        }
        List<String> acceptedAudiences = new ArrayList<>();
        review.path("spec")
                .path("audiences")
                .forEach(each -> acceptedAudiences.add(each.asText("")));
        ObjectNode status = review.putObject("status");
        var credentials = new Credentials(List.of(), Optional.of(token), acceptedAudiences);
        switch (authenticator.authenticate(credentials)) {
            case AuthenticationResult.Known(User user, List<String> audiences) -> {
                status.put("authenticated", true);
                Requester.of(user).writeTo(status.putObject("user"));
                audiences.forEach(status.putArray("audiences")::add);
            }
            case AuthenticationResult.Refused(String reason) ->
                    status.put("authenticated", false).put("error", reason);
            case AuthenticationResult.Absent _, AuthenticationResult.AnonymousOn _ ->
                    status.put("authenticated", false);
        }
    }

    private void selfSubjectAccessReview(RequestContext context, ObjectNode review) {
        requireValid(review, new ArrayList<>());
        setAccessStatus(context.requester().user(), review);
    }

    private void selfSubjectRulesReview(RequestContext context, ObjectNode review) {
        User user = context.requester().user();
        String namespace = review.path("spec").path("namespace").asText("");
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
        requireValid(review, subjectErrors(review));
        setAccessStatus(subject(review.path("spec")), review);
    }

    /// A review about a namespace, which those may create who have rights in it alone.
    private void localSubjectAccessReview(RequestContext context, ObjectNode review) {
        List<FieldError> errors = subjectErrors(review);
        JsonNode path = review.at("/spec/nonResourceAttributes");
        if (path.isObject()) {
            errors.add(
                    FieldError.invalid(
                            "spec.nonResourceAttributes",
                            path,
                            "disallowed on this kind of request"));
        }
        JsonNode resource = review.at("/spec/resourceAttributes");
        String asked = text(resource, "namespace");
        if (resource.isObject() && !asked.equals(ObjectMeta.of(review).namespace())) {
            errors.add(
                    FieldError.invalid(
                            "spec.resourceAttributes.namespace",
                            asked,
                            "must match metadata.namespace"));
        }
        requireValid(review, errors);
        setAccessStatus(subject(review.path("spec")), review);
    }

    private static List<FieldError> subjectErrors(ObjectNode review) {
        List<FieldError> errors = new ArrayList<>();
        JsonNode spec = review.path("spec");
        if (text(spec, "user").isEmpty() && spec.path("groups").isEmpty()) {
            errors.add(
                    FieldError.invalid(
                            "spec.user", "", "at least one of user or group must be specified"));
        }
        return errors;
    }

    private static User subject(JsonNode spec) {
        String name = text(spec, "user");
        SortedMap<String, List<String>> extra = new TreeMap<>();
        spec.path("extra")
                .properties()
                .forEach(each -> extra.put(each.getKey(), texts(each.getValue())));
        return new User(
                name.isEmpty() ? User.ANONYMOUS.name() : name,
                text(spec, "uid"),
                texts(spec.path("groups")),
                extra);
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(each -> each.asText("")).toList();
    }

    /// Requires that the review asks about either a resource or a path.
    ///
    /// @param errors other errors of the review
    private static void requireValid(ObjectNode review, List<FieldError> errors) {
        JsonNode path = review.path("spec").path("nonResourceAttributes");
        boolean resource = review.path("spec").path("resourceAttributes").isObject();
        if (resource && path.isObject()) {
            errors.addFirst(
                    FieldError.invalid(
                            "spec.nonResourceAttributes",
                            path,
                            "cannot be specified in combination with resourceAttributes"));
        } else if (!resource && !path.isObject()) {
            errors.addFirst(
                    FieldError.invalid(
                            "spec.resourceAttributes",
                            new FieldError.Verbatim("null"),
                            "exactly one of nonResourceAttributes or resourceAttributes must be"
                                    + " specified"));
        }
        errors.addAll(SelectorAttributes.errors(review.at("/spec/resourceAttributes")));
        if (!errors.isEmpty()) {
            String kind = review.path("kind").asText("");
            throw ApiErrors.invalid(new GroupKind(AUTHORIZATION.group(), kind), "", errors);
        }
    }

    private void setAccessStatus(User user, ObjectNode review) {
        ObjectNode status = review.putObject("status");
        Decision decision = authorizer.decide(user, action(review.path("spec")));
        status.put("allowed", decision instanceof Decision.Allowed);
        if (decision instanceof Decision.Denied
                || (decision instanceof Decision.Failed failed && failed.denies())) {
            status.put("denied", true);
        }
        if (!decision.reason().isEmpty()) {
            status.put(
                    decision instanceof Decision.Failed ? "evaluationError" : "reason",
                    decision.reason());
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
