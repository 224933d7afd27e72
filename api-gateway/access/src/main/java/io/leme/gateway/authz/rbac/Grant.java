package io.leme.gateway.authz.rbac;

import io.leme.machinery.meta.NamespacedName;

/// A role that a binding grants to one of its subjects.
///
/// @param role without a namespace for a cluster role
/// @param reason text of decisions that are based on this grant
record Grant(NamespacedName role, String reason) {}
