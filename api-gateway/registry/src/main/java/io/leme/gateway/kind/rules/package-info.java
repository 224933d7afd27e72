/// The interface for behaviour of a kind that the tables of `registry.kind` can't describe, and its
/// small implementations: roles, bindings, volumes, nodes, quotas, devices, webhook configurations,
/// admission policies, flow control and certificate signing requests.
///
/// Called by `registry.kind`; `workload`, `network` and `apiextensions` implement the same
/// interface.
@NullMarked
package io.leme.gateway.kind.rules;

import org.jspecify.annotations.NullMarked;
