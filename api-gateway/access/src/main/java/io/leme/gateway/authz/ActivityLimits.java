package io.leme.gateway.authz;

import io.leme.gateway.config.Activity;
import io.leme.machinery.meta.User;
import java.util.List;
import java.util.Set;

/// Refuses to all users what the gateway's [Activity] excludes: writes if it is read-only, and
/// connections to kubelets and pods if it calls no servers.
///
/// Only requests pass through it, so that reviews still tell what the roles allow.
public record ActivityLimits(Activity activity, Authorizer others) implements Authorizer {
    private static final Set<String> WRITES =
            Set.of("create", "update", "patch", "delete", "deletecollection");

    /// The groups of reviews and comparisons, which are created to ask a question, and not stored.
    private static final Set<String> REVIEWS =
            Set.of("authentication.k8s.io", "authorization.k8s.io", "history.leme.io");

    private static final Set<String> COMMANDS = Set.of("exec", "attach", "portforward", "proxy");

    /// The authorizer of requests.
    public static Authorizer around(Activity activity, Authorizer others) {
        return activity.writable() && activity.callsServers()
                ? others
                : new ActivityLimits(activity, others);
    }

    @Override
    public Decision decide(User user, Action action) {
        if (action instanceof Action.OnResource on) {
            boolean core = on.group().isEmpty();
            boolean command = core && COMMANDS.contains(on.subresource());
            if (!activity.callsServers() && (command || (core && on.subresource().equals("log")))) {
                return new Decision.Denied(
                        "the gateway serves a copy, and connects to no server that it names");
            }
            boolean write = WRITES.contains(on.verb()) && !REVIEWS.contains(on.group());
            if (!activity.writable() && (write || command)) {
                return new Decision.Denied("the gateway is read-only");
            }
        }
        return others.decide(user, action);
    }

    @Override
    public List<Rule> rules(User user, String namespace) {
        return others.rules(user, namespace);
    }

    @Override
    public List<String> rulesErrors(User user) {
        return others.rulesErrors(user);
    }
}
