/// Spreads the resources over several stores, each with its own revisions.
///
/// Invariants: all objects of a resource are in one store, so its lists and watches are as
/// consistent as with a single one. Resource versions of different stores are never compared.
@NullMarked
package io.leme.gateway.storage.route;

import org.jspecify.annotations.NullMarked;
