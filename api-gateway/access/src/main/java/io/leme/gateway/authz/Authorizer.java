package io.leme.gateway.authz;

import io.leme.machinery.meta.User;
import java.util.List;

/// Decides whether a user may perform an action. Implementations are thread-safe.
public interface Authorizer {
    /// @throws io.leme.machinery.meta.status.ApiException see [Undecided]
    Decision decide(User user, Action action);

    /// The rules that apply to a user in a namespace, including those for all namespaces.
    ///
    /// @param namespace empty for the rules that apply to all namespaces
    List<Rule> rules(User user, String namespace);

    /// The reasons why [#rules] may lack permissions of the user; empty if it has all.
    default List<String> rulesErrors(User user) {
        return List.of();
    }

    /// Combines authorizers: the first one that allows or denies an action decides.
    static Authorizer anyOf(List<Authorizer> authorizers) {
        return new UnionAuthorizer(authorizers);
    }
}
