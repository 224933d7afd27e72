/// Role-based access control, by the rules of kube-apiserver's authorization mode `RBAC`.
///
/// A **role** contains rules, for one namespace or for the cluster. A **binding** grants a role to
/// its **subjects**: users, groups and service accounts. A **grant** is the role that one subject
/// receives from a binding.
///
/// Invariants: rules only allow, they never deny. A binding to a missing role grants nothing.
/// Requests are authorized from memory, so a written role or binding takes effect when its watch
/// event arrives, milliseconds later.
@NullMarked
package io.leme.gateway.authz.rbac;

import org.jspecify.annotations.NullMarked;
