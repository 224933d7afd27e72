package io.leme.gateway.audit;

import io.leme.machinery.audit.AuditLevel;
import io.leme.machinery.meta.User;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Decides what is recorded of a request. The first rule that matches applies.
public record AuditPolicy(List<AuditRule> rules) {
    public AuditPolicy {
        rules = List.copyOf(rules);
    }

    /// What is recorded of a request.
    public record Scope(AuditLevel level, Set<AuditStage> omitStages, boolean omitManagedFields) {
        static final Scope NOTHING = new Scope(AuditLevel.NONE, Set.of(), false);

        public Scope {
            omitStages = Set.copyOf(omitStages);
        }
    }

    /// @param user the caller, not whom it impersonates; empty if it was not authenticated
    public Scope scopeOf(Optional<User> user, AuditedRequest request) {
        for (AuditRule rule : rules) {
            if (rule.matches(user, request)) {
                return rule.scope();
            }
        }
        return Scope.NOTHING;
    }

    boolean ignoresAllNames(User user, AuditedRequest request) {
        String group = request.object().map(each -> each.resource().group()).orElse("");
        for (AuditRule rule : rules) {
            if (rule.hasNamesIn(group)) {
                return false;
            }
            if (rule.matches(Optional.of(user), request)) {
                return rule.scope().level() == AuditLevel.NONE;
            }
        }
        return true;
    }
}
