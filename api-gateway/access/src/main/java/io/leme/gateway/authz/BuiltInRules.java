package io.leme.gateway.authz;

import io.leme.machinery.meta.User;
import java.util.ArrayList;
import java.util.List;

/// The rules that replace the standard roles without the mode `RBAC`: administrators may do
/// everything, everyone may read health and version, and authenticated users may use discovery and
/// reviews about themselves.
public final class BuiltInRules implements Authorizer {
    static final Rule HEALTH_AND_VERSION =
            readPaths(
                    "/healthz",
                    "/healthz/*",
                    "/livez",
                    "/livez/*",
                    "/readyz",
                    "/readyz/*",
                    "/version",
                    "/version/*");
    private static final Rule DISCOVERY =
            readPaths("/", "/api", "/api/*", "/apis", "/apis/*", "/openapi", "/openapi/*");
    private static final List<Rule> SELF_REVIEWS =
            List.of(
                    createReviews(
                            "authorization.k8s.io",
                            "selfsubjectaccessreviews",
                            "selfsubjectrulesreviews"),
                    createReviews("authentication.k8s.io", "selfsubjectreviews"));

    @Override
    public Decision decide(User user, Action action) {
        if (isAdministrator(user)) {
            return new Decision.Allowed("the user is an administrator");
        }
        if (HEALTH_AND_VERSION.allows(action)) {
            return new Decision.Allowed("health and version are open to all");
        }
        if (!isAuthenticated(user)) {
            return new Decision.NoOpinion("");
        }
        if (DISCOVERY.allows(action)) {
            return new Decision.Allowed("discovery is open to authenticated users");
        }
        return SELF_REVIEWS.stream().anyMatch(rule -> rule.allows(action))
                ? new Decision.Allowed("authenticated users may review their own access")
                : new Decision.NoOpinion("");
    }

    @Override
    public List<Rule> rules(User user, String namespace) {
        if (isAdministrator(user)) {
            return Rule.EVERYTHING;
        }
        List<Rule> rules = new ArrayList<>(List.of(HEALTH_AND_VERSION));
        if (isAuthenticated(user)) {
            rules.add(DISCOVERY);
            rules.addAll(SELF_REVIEWS);
        }
        return rules;
    }

    /// Whether unauthenticated callers may read the path.
    public static boolean isOpenToAll(String path) {
        return HEALTH_AND_VERSION.allows(new Action.OnPath("get", path));
    }

    private static boolean isAdministrator(User user) {
        return user.groups().contains(User.MASTERS);
    }

    private static boolean isAuthenticated(User user) {
        return user.groups().contains(User.AUTHENTICATED);
    }

    private static Rule readPaths(String... paths) {
        return new Rule.OnPaths(List.of("get", "head"), List.of(paths));
    }

    private static Rule createReviews(String group, String... reviews) {
        return new Rule.OnResources(List.of("create"), List.of(group), List.of(reviews), List.of());
    }
}
