/// Authorization: decides which actions a user may perform.
///
/// An *action* is the operation of a request, either on a resource (verb, group, resource,
/// subresource, namespace, name) or on a path. A *decision* allows it or has no opinion. A *rule*
/// allows actions; rules are granted by roles and bindings ([io.leme.gateway.authz.rbac]), and a
/// few are built in for gateways without roles.
///
/// Invariants: an action that no rule allows is denied. Members of `system:masters` may do
/// everything, so that a policy can't lock out administrators.
@NullMarked
package io.leme.gateway.authz;

import org.jspecify.annotations.NullMarked;
