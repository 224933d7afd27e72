/// The objects that the cache of one type has: their order, their indexes, and their texts.
///
/// Terms. The objects of a **group** have the same namespace and the same first owner, or none.
/// Their texts are deltas against a **base** that they share.
///
/// Invariants: a base serves one namespace only.
@NullMarked
package io.leme.gateway.cache.objects;

import org.jspecify.annotations.NullMarked;
