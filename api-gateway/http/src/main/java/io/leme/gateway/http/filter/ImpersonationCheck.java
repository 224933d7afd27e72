package io.leme.gateway.http.filter;

import com.fasterxml.jackson.databind.node.TextNode;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.Selectors;
import io.leme.gateway.kind.validation.DomainNameValidation;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.meta.status.GoText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Asks the authorizer whether one mode lets a caller impersonate a user, with the checks of
/// kube-apiserver and in their order.
///
/// @param mode covers the caller and the wanted user
record ImpersonationCheck(
        Authorizer authorizer, ImpersonationMode mode, User caller, ImpersonationHeaders wanted) {
    private static final String AUTHENTICATION = "authentication.k8s.io";
    private static final String NODE_KEYS = "authentication.kubernetes.io/associated-node-keys";
    private static final String ANY = "*";

    /// From so many groups or extra values on, one question about all is tried first.
    private static final int MANY_VALUES = 4;

    /// An impersonation that the caller is denied.
    ///
    /// @param reason may be empty
    record Refusal(Action action, String reason) {}

    ImpersonationCheck {
        caller = mode == ImpersonationMode.ASSOCIATED_NODE ? onAnyNode(caller) : caller;
    }

    /// Authorizers see only the keys of the caller's extra, because the permission is the same on
    /// every node.
    private static User onAnyNode(User caller) {
        var extra = new TreeMap<>(Map.of(NODE_KEYS, List.copyOf(caller.extra().keySet())));
        return new User(caller.name(), caller.uid(), caller.groups(), extra);
    }

    /// The first permission that the caller lacks; empty if it may send the request.
    Optional<Refusal> refusal(Action request) {
        Optional<Refusal> ofRequest = mode.isConstrained() ? ask(on(request)) : Optional.empty();
        return ofRequest.or(() -> ask(name())).or(this::uid).or(this::groups).or(this::extra);
    }

    /// Whether a constrained mode that has been granted extends to a further action.
    boolean covers(Action action) {
        return ask(on(action)).isEmpty();
    }

    private Action on(Action request) {
        return switch (request) {
            case Action.OnResource resource -> resource.as(mode.verbOn(resource.verb()));
            case Action.OnPath(String verb, String path) ->
                    new Action.OnPath(mode.verbOn(verb), path);
        };
    }

    private Action name() {
        return switch (mode) {
            case ASSOCIATED_NODE -> action(AUTHENTICATION, "nodes", "", "", ANY);
            case ARBITRARY_NODE ->
                    action(AUTHENTICATION, "nodes", "", "", wanted.node().orElseThrow());
            case SERVICE_ACCOUNT, USER_INFO, LEGACY ->
                    wanted.account()
                            .map(each ->
                                    action(
                                            apiGroup(),
                                            "serviceaccounts",
                                            "",
                                            each.namespace(),
                                            each.name()))
                            .orElseGet(() -> action(apiGroup(), "users", "", "", wanted.name()));
        };
    }

    private Optional<Refusal> uid() {
        return wanted.uid().isEmpty()
                ? Optional.empty()
                : ask(action(AUTHENTICATION, "uids", "", "", wanted.uid()));
    }

    private Optional<Refusal> groups() {
        if (mode.isConstrained() && wanted.groups().contains("")) {
            return Optional.of(new Refusal(group(""), notAllowed("the empty string group")));
        }
        if (mode.isConstrained() && wanted.groups().contains(User.MASTERS)) {
            return Optional.of(
                    new Refusal(group(User.MASTERS), notAllowed("the system:masters group")));
        }
        return askEach(wanted.groups().stream().map(this::group).toList(), group(ANY));
    }

    private Optional<Refusal> extra() {
        List<Action> actions = new ArrayList<>();
        for (Map.Entry<String, List<String>> each : wanted.extra().entrySet()) {
            Optional<String> fault =
                    mode.isConstrained() ? fault(each.getKey(), each.getValue()) : Optional.empty();
            if (fault.isPresent()) {
                return Optional.of(new Refusal(extraValue("", ""), fault.get()));
            }
            each.getValue().forEach(value -> actions.add(extraValue(each.getKey(), value)));
        }
        return askEach(actions, extraValue(ANY, ANY));
    }

    /// Why a constrained mode never grants this extra.
    private static Optional<String> fault(String key, List<String> values) {
        if (key.isEmpty()) {
            return Optional.of(notAllowed("the empty string key in extra"));
        }
        List<FieldError> errors = new ArrayList<>();
        DomainNameValidation.path(new ValidatedField("extra.key", TextNode.valueOf(key), errors));
        if (!errors.isEmpty()) {
            Object all = errors.size() == 1 ? errors.getFirst() : errors;
            return Optional.of(notAllowed("an invalid key in extra") + ": " + all);
        }
        if (!key.equals(key.toLowerCase(Locale.ROOT))) {
            return Optional.of(
                    notAllowed("a non-lowercase key in extra") + ": " + GoText.quoted(key));
        }
        return values.contains("")
                ? Optional.of(notAllowed("the empty string value in extra"))
                : Optional.empty();
    }

    private static String notAllowed(String what) {
        return "impersonating " + what + " is not allowed";
    }

    /// @param all stands for every action of the kind
    private Optional<Refusal> askEach(List<Action> actions, Action all) {
        if (mode.isConstrained() && actions.size() >= MANY_VALUES && ask(all).isEmpty()) {
            return Optional.empty();
        }
        return actions.stream().map(this::ask).flatMap(Optional::stream).findFirst();
    }

    /// An authorizer that fails refuses.
    private Optional<Refusal> ask(Action action) {
        Decision decision = authorizer.decide(caller, action);
        return decision instanceof Decision.Allowed
                ? Optional.empty()
                : Optional.of(new Refusal(action, decision.reason()));
    }

    private Action group(String name) {
        return action(apiGroup(), "groups", "", "", name);
    }

    private Action extraValue(String key, String value) {
        return action(AUTHENTICATION, "userextras", key, "", value);
    }

    /// The API group of users, groups and service accounts.
    private String apiGroup() {
        return mode.isConstrained() ? AUTHENTICATION : "";
    }

    private Action action(
            String group, String resource, String subresource, String namespace, String name) {
        return new Action.OnResource(
                mode.verb(), group, resource, subresource, namespace, name, "v1", Selectors.NONE);
    }
}
