package io.leme.gateway.cel.library;

import static io.leme.gateway.cel.library.OperandType.TEXT;

import dev.cel.common.types.OpaqueType;
import dev.cel.common.types.SimpleType;
import io.leme.gateway.admission.PermissionCheck.Answer;
import io.leme.gateway.admission.PermissionCheck.OfUser;
import io.leme.gateway.admission.PermissionCheck.ResourceAccess;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.format.NameRules;
import java.util.List;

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
            new OperandType<>(
                    "groupcheck",
                    OpaqueType.create("kubernetes.authorization.GroupCheck"),
                    GroupQuestion.class);
    private static final OperandType<PathQuestion> PATH =
            new OperandType<>(
                    "pathcheck",
                    OpaqueType.create("kubernetes.authorization.PathCheck"),
                    PathQuestion.class);
    private static final OperandType<Answer> DECISION =
            new OperandType<>(
                    "decision",
                    OpaqueType.create("kubernetes.authorization.Decision"),
                    Answer.class);

    private AuthorizerFunctions() {}

    private record PathQuestion(OfUser user, String path) {}

    private record GroupQuestion(OfUser user, String group) {}

    /// @param access its verb is empty
    record ResourceQuestion(OfUser user, ResourceAccess access) {
        Answer check(String verb) {
            return user.check()
                    .onResource(
                            user.user(),
                            new ResourceAccess(
                                    verb,
                                    access.group(),
                                    access.resource(),
                                    access.subresource(),
                                    access.namespace(),
                                    access.name(),
                                    access.fieldSelector(),
                                    access.labelSelector()));
        }

        ResourceQuestion withSubresource(String subresource) {
            return with(subresource, access.namespace(), access.name());
        }

        ResourceQuestion withNamespace(String namespace) {
            return with(access.subresource(), namespace, access.name());
        }

        ResourceQuestion withName(String name) {
            return with(access.subresource(), access.namespace(), name);
        }

        private ResourceQuestion with(String subresource, String namespace, String name) {
            return new ResourceQuestion(
                    user,
                    new ResourceAccess(
                            "",
                            access.group(),
                            access.resource(),
                            subresource,
                            namespace,
                            name,
                            access.fieldSelector(),
                            access.labelSelector()));
        }

        ResourceQuestion withFields(String selector) {
            return selecting(selector, access.labelSelector());
        }

        ResourceQuestion withLabels(String selector) {
            return selecting(access.fieldSelector(), selector);
        }

        private ResourceQuestion selecting(String fields, String labels) {
            return new ResourceQuestion(
                    user,
                    new ResourceAccess(
                            "",
                            access.group(),
                            access.resource(),
                            access.subresource(),
                            access.namespace(),
                            access.name(),
                            fields,
                            labels));
        }
    }

    /// The value of `authorizer.requestResource`.
    ///
    /// @param access its verb is not used
    public static Object requestResource(OfUser user, ResourceAccess access) {
        return new ResourceQuestion(user, access);
    }

    static List<LibraryFunction> all() {
        return List.of(
                LibraryFunction.member(
                        USER,
                        "path",
                        TEXT,
                        PATH.type(),
                        (user, path) -> new PathQuestion(user, required("path", path))),
                LibraryFunction.member(
                        PATH,
                        "check",
                        TEXT,
                        DECISION.type(),
                        (asked, verb) ->
                                asked.user()
                                        .check()
                                        .onPath(asked.user().user(), verb, asked.path())),
                LibraryFunction.member(USER, "group", TEXT, GROUP.type(), GroupQuestion::new),
                LibraryFunction.member(
                        GROUP,
                        "resource",
                        TEXT,
                        OBJECT.type(),
                        (asked, resource) ->
                                new ResourceQuestion(
                                        asked.user(),
                                        new ResourceAccess(
                                                "",
                                                asked.group(),
                                                required("resource", resource),
                                                "",
                                                "",
                                                ""))),
                LibraryFunction.member(
                        OBJECT,
                        "subresource",
                        TEXT,
                        OBJECT.type(),
                        ResourceQuestion::withSubresource),
                LibraryFunction.member(
                        OBJECT, "namespace", TEXT, OBJECT.type(), ResourceQuestion::withNamespace),
                LibraryFunction.member(
                        OBJECT, "name", TEXT, OBJECT.type(), ResourceQuestion::withName),
                LibraryFunction.member(
                        OBJECT, "fieldSelector", TEXT, OBJECT.type(), ResourceQuestion::withFields),
                LibraryFunction.member(
                        OBJECT, "labelSelector", TEXT, OBJECT.type(), ResourceQuestion::withLabels),
                LibraryFunction.member(
                        OBJECT, "check", TEXT, DECISION.type(), ResourceQuestion::check),
                LibraryFunction.member(DECISION, "allowed", SimpleType.BOOL, Answer::allowed),
                LibraryFunction.member(DECISION, "reason", SimpleType.STRING, Answer::reason),
                LibraryFunction.member(
                        DECISION, "errored", SimpleType.BOOL, answer -> !answer.error().isEmpty()),
                LibraryFunction.member(DECISION, "error", SimpleType.STRING, Answer::error),
                serviceAccount());
    }

    /// `authorizer.serviceAccount(namespace, name)`.
    private static LibraryFunction serviceAccount() {
        return LibraryFunction.member(
                USER,
                "serviceAccount",
                TEXT,
                TEXT,
                AUTHORIZER,
                (user, namespace, name) -> new OfUser(user.check(), account(namespace, name)));
    }

    private static User account(String namespace, String name) {
        if (!NameRules.dnsSubdomain(name).isEmpty()) {
            throw new CallFailedException("Invalid service account name");
        }
        if (!NameRules.dnsLabel(namespace).isEmpty()) {
            throw new CallFailedException("Invalid service account namespace");
        }
        return User.serviceAccount(namespace, name);
    }

    private static String required(String what, String text) {
        if (text.isBlank()) {
            throw new CallFailedException(what + " must not be empty");
        }
        return text;
    }
}
