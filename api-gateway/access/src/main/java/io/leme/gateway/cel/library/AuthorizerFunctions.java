package io.leme.gateway.cel.library;

import static dev.cel.common.types.SimpleType.BOOL;
import static dev.cel.common.types.SimpleType.STRING;
import static io.leme.gateway.cel.library.LibraryFunction.member;
import static io.leme.gateway.cel.library.OperandType.TEXT;
import static io.leme.gateway.cel.library.OperandType.opaque;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cel.common.types.OpaqueType;
import io.leme.gateway.admission.PermissionCheck.Answer;
import io.leme.gateway.admission.PermissionCheck.OfUser;
import io.leme.gateway.admission.PermissionCheck.ResourceAccess;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.format.NameRules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Kubernetes' authorizer library: asks whether the user of a request, or a service account, may do
/// something, as in `authorizer.group('apps').resource('deployments').check('create').allowed()`.
public final class AuthorizerFunctions {
    /// The variable `authorizer`.
    public static final OpaqueType AUTHORIZER =
            OpaqueType.create("kubernetes.authorization.Authorizer");

    /// The variable `authorizer.requestResource`.
    public static final OpaqueType RESOURCE =
            OpaqueType.create("kubernetes.authorization.ResourceCheck");

    private static final OperandType<OfUser> USER =
            new OperandType<>("authorizer", AUTHORIZER, OfUser.class);
    private static final OperandType<ResourceQuestion> OBJECT =
            new OperandType<>("resourcecheck", RESOURCE, ResourceQuestion.class);
    private static final OperandType<GroupQuestion> GROUP =
            opaque("groupcheck", "kubernetes.authorization.GroupCheck", GroupQuestion.class);
    private static final OperandType<PathQuestion> PATH =
            opaque("pathcheck", "kubernetes.authorization.PathCheck", PathQuestion.class);
    private static final OperandType<Answer> DECISION =
            opaque("decision", "kubernetes.authorization.Decision", Answer.class);

    private AuthorizerFunctions() {}

    private record PathQuestion(OfUser user, String path) {
        Answer check(String verb) {
            return user.check().onPath(user.user(), verb, path);
        }
    }

    private record GroupQuestion(OfUser user, String group) {
        ResourceQuestion resource(String name) {
            return new ResourceQuestion(
                    user, Map.of("group", group, "resource", required("resource", name)));
        }
    }

    /// @param attributes by the names of the functions that set them
    private record ResourceQuestion(OfUser user, Map<String, String> attributes) {
        ResourceQuestion with(String name, String value) {
            Map<String, String> more = new HashMap<>(attributes);
            more.put(name, value);
            return new ResourceQuestion(user, more);
        }

        Answer check(String verb) {
            var access =
                    new ResourceAccess(
                            verb,
                            get("group"),
                            get("resource"),
                            get("subresource"),
                            get("namespace"),
                            get("name"),
                            get("fieldSelector"),
                            get("labelSelector"));
            return user.check().onResource(user.user(), access);
        }

        private String get(String name) {
            return attributes.getOrDefault(name, "");
        }
    }

    /// The value of `authorizer.requestResource` for an `AdmissionRequest`.
    public static Object requestResource(OfUser user, JsonNode request) {
        JsonNode resource = request.path("requestResource");
        return new ResourceQuestion(
                user,
                Map.of(
                        "group",
                        resource.path("group").asText(""),
                        "resource",
                        resource.path("resource").asText(""),
                        "subresource",
                        request.path("requestSubResource").asText(""),
                        "namespace",
                        request.path("namespace").asText(""),
                        "name",
                        request.path("name").asText("")));
    }

    static List<LibraryFunction> all() {
        return List.of(
                member(
                        USER,
                        "path",
                        TEXT,
                        PATH.type(),
                        (user, path) -> new PathQuestion(user, required("path", path))),
                member(PATH, "check", TEXT, DECISION.type(), PathQuestion::check),
                member(USER, "group", TEXT, GROUP.type(), GroupQuestion::new),
                member(GROUP, "resource", TEXT, OBJECT.type(), GroupQuestion::resource),
                setter("subresource"),
                setter("namespace"),
                setter("name"),
                setter("fieldSelector"),
                setter("labelSelector"),
                member(OBJECT, "check", TEXT, DECISION.type(), ResourceQuestion::check),
                member(DECISION, "allowed", BOOL, Answer::allowed),
                member(DECISION, "reason", STRING, Answer::reason),
                member(DECISION, "errored", BOOL, answer -> !answer.error().isEmpty()),
                member(DECISION, "error", STRING, Answer::error),
                member(
                        USER,
                        "serviceAccount",
                        TEXT,
                        TEXT,
                        AUTHORIZER,
                        AuthorizerFunctions::account));
    }

    /// A function that sets an attribute of a check.
    private static LibraryFunction setter(String name) {
        return member(OBJECT, name, TEXT, RESOURCE, (asked, value) -> asked.with(name, value));
    }

    private static OfUser account(OfUser user, String namespace, String name) {
        if (!NameRules.dnsSubdomain(name).isEmpty()) {
            throw new CallFailedException("Invalid service account name");
        }
        if (!NameRules.dnsLabel(namespace).isEmpty()) {
            throw new CallFailedException("Invalid service account namespace");
        }
        return new OfUser(user.check(), User.serviceAccount(namespace, name));
    }

    private static String required(String what, String text) {
        if (text.isBlank()) {
            throw new CallFailedException(what + " must not be empty");
        }
        return text;
    }
}
