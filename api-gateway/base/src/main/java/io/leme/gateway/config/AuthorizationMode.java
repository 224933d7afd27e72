package io.leme.gateway.config;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The modes of authorization. They are asked in the configured order, until one allows or denies
/// an action. Members of `system:masters` may always do everything.
public enum AuthorizationMode {
    /// Everybody who is authenticated may do everything.
    ALWAYS_ALLOW("AlwaysAllow"),
    /// Allows nothing, and leaves the decision to the next mode.
    ALWAYS_DENY("AlwaysDeny"),
    /// Kubelets may read what the pods of their nodes need.
    NODE("Node"),
    /// Roles and their bindings.
    RBAC("RBAC"),
    /// An external server decides.
    WEBHOOK("Webhook");

    private final String nameInKubernetes;

    AuthorizationMode(String nameInKubernetes) {
        this.nameInKubernetes = nameInKubernetes;
    }

    public static Optional<AuthorizationMode> named(String name) {
        return Stream.of(values()).filter(mode -> mode.nameInKubernetes.equals(name)).findFirst();
    }

    public static List<String> names() {
        return Stream.of(values()).map(mode -> mode.nameInKubernetes).toList();
    }
}
