/// The contract of admission: the chain of plugins that change and validate objects before they are
/// written, and what plugins may read.
///
/// Invariants. All mutating plugins run before any validating one, in the order of the chain. A
/// plugin rejects a request with an `ApiException`, usually Forbidden.
///
/// A plugin may run more than once for one request, because an update is retried after a conflict.
@NullMarked
package io.leme.gateway.admission;

import org.jspecify.annotations.NullMarked;
