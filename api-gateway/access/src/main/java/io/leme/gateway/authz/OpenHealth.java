package io.leme.gateway.authz;

import io.leme.machinery.meta.User;
import java.util.List;
import java.util.function.BooleanSupplier;

/// Lets everybody read health and version, whatever roles grant.
///
/// @param applies whether that holds at the moment
public record OpenHealth(BooleanSupplier applies) implements Authorizer {
    @Override
    public Decision decide(User user, Action action) {
        return BuiltInRules.HEALTH_AND_VERSION.allows(action) && applies.getAsBoolean()
                ? new Decision.Allowed("health and version are open to all")
                : new Decision.NoOpinion("");
    }

    @Override
    public List<Rule> rules(User user, String namespace) {
        return applies.getAsBoolean() ? List.of(BuiltInRules.HEALTH_AND_VERSION) : List.of();
    }
}
