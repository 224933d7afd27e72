package io.leme.gateway.authz;

import io.leme.machinery.meta.User;
import java.util.List;

/// Allows everything to the members of a group.
///
/// @param reason of its decisions
public record PrivilegedGroupAuthorizer(String group, String reason) implements Authorizer {
    /// Is asked before all modes, so that none can lock administrators out.
    public static final Authorizer ADMINISTRATORS = new PrivilegedGroupAuthorizer(User.MASTERS, "");

    /// The mode `AlwaysAllow`, which is for authenticated users only.
    public static final Authorizer ALWAYS_ALLOW =
            new PrivilegedGroupAuthorizer(User.AUTHENTICATED, "everything is allowed");

    @Override
    public Decision decide(User user, Action action) {
        return user.groups().contains(group)
                ? new Decision.Allowed(reason)
                : new Decision.NoOpinion("");
    }

    @Override
    public List<Rule> rules(User user, String namespace) {
        return user.groups().contains(group) ? Rule.EVERYTHING : List.of();
    }
}
