package io.leme.gateway.authz;

import io.leme.machinery.meta.User;
import java.util.List;

/// Puts the name of an authorizer before its reason for having no opinion, because a refusal lists
/// the reasons of all.
public record NamedAuthorizer(String name, Authorizer authorizer) implements Authorizer {
    @Override
    public Decision decide(User user, Action action) {
        Decision decision = authorizer.decide(user, action);
        return decision instanceof Decision.NoOpinion(String reason) && !reason.isEmpty()
                ? new Decision.NoOpinion(name + ": " + reason)
                : decision;
    }

    @Override
    public List<Rule> rules(User user, String namespace) {
        return authorizer.rules(user, namespace);
    }

    @Override
    public List<String> rulesErrors(User user) {
        return authorizer.rulesErrors(user);
    }
}
