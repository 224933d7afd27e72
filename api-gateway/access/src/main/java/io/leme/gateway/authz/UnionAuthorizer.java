package io.leme.gateway.authz;

import io.leme.machinery.meta.User;
import java.util.ArrayList;
import java.util.List;

/// A union of authorizers: the first one that allows or denies an action decides.
record UnionAuthorizer(List<Authorizer> authorizers) implements Authorizer {
    UnionAuthorizer {
        authorizers = List.copyOf(authorizers);
    }

    @Override
    public Decision decide(User user, Action action) {
        List<String> reasons = new ArrayList<>();
        List<String> errors = new ArrayList<>();
        for (Authorizer each : authorizers) {
            Decision decision = each.decide(user, action);
            switch (decision) {
                case Decision.Allowed _, Decision.Denied _ -> {
                    return decision;
                }
                case Decision.Failed failed when failed.denies() -> {
                    return decision;
                }
                case Decision.Failed failed -> errors.add(failed.reason());
                case Decision.NoOpinion(String reason) -> reasons.add(reason);
            }
        }
        if (!errors.isEmpty()) {
            return new Decision.Failed(String.join(", ", errors), false);
        }
        reasons.removeIf(String::isEmpty);
        return new Decision.NoOpinion(String.join("\n", reasons));
    }

    @Override
    public List<Rule> rules(User user, String namespace) {
        return authorizers.stream()
                .flatMap(each -> each.rules(user, namespace).stream())
                .distinct()
                .toList();
    }

    @Override
    public List<String> rulesErrors(User user) {
        return authorizers.stream()
                .flatMap(each -> each.rulesErrors(user).stream())
                .distinct()
                .toList();
    }
}
