/// Resources that store nothing: `componentstatuses`, whose objects are computed for each request,
/// and `bindings`, which acts on pods.
///
/// Invariants. Computed objects support only get, list and watch. A watch sends the present objects
/// and then nothing until it ends.
@NullMarked
package io.leme.gateway.registry.computed;

import org.jspecify.annotations.NullMarked;
