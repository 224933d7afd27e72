package io.leme.gateway.authz;

import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A union of authorizers: the first one that allows or denies an action decides.
record UnionAuthorizer(List<Authorizer> authorizers) implements Authorizer {
    UnionAuthorizer {
        authorizers = List.copyOf(authorizers);
    }

    @Override
    public Decision decide(User user, Action action) {
        List<String> reasons = new ArrayList<>();
        List<String> errors = new ArrayList<>();
        ApiException undecided = null;
        for (Authorizer each : authorizers) {
            Decision decision;
            try {
                decision = each.decide(user, action);
            } catch (ApiException failure) {
                if (!(failure.getCause() instanceof Undecided)) {
                    throw failure;
                }
                undecided = failure;
                continue;
            }
            switch (decision) {
                case Decision.Allowed _ -> {
                    return decision;
                }
                case Decision.Denied _ -> {
                    return unless(undecided, decision);
                }
                case Decision.Failed failed when failed.denies() -> {
                    return unless(undecided, decision);
                }
                case Decision.Failed failed -> errors.add(failed.reason());
                case Decision.NoOpinion(String reason) -> reasons.add(reason);
            }
        }
        if (!errors.isEmpty()) {
            return unless(undecided, new Decision.Failed(String.join(", ", errors), false));
        }
        reasons.removeIf(String::isEmpty);
        return unless(undecided, new Decision.NoOpinion(String.join("\n", reasons)));
    }

    /// No refusal is final while an earlier authorizer might still allow the action.
    private static Decision unless(@Nullable ApiException undecided, Decision refusal) {
        if (undecided != null) {
            throw undecided;
        }
        return refusal;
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
