package io.leme.gateway.config;

/// The rights of requests without credentials (`--anonymous-auth`).
public enum AnonymousAccess {
    /// Read health and version.
    HEALTH_AND_VERSION,
    /// That, and what roles grant to the user `system:anonymous`.
    BY_ROLES,
    /// As [#BY_ROLES], unless `--authentication-config` configures anonymous access.
    BY_ROLES_OR_FILE,
    /// Nothing.
    NONE
}
