/// The objects that the cache of one type has: their order, their indexes, and their texts.
///
/// Terms. The objects of a **group** have the same namespace and the same first owner, or none.
/// Their texts are deltas against a **base** that they share. A **stub** is an object whose text
/// was **evicted**: it has its name, version, labels and selectable fields, and the store has the
/// rest.
///
/// Invariants: a base serves one namespace only. An object that was handed out never loses its
/// text, because eviction replaces it by another one.
@NullMarked
package io.leme.gateway.cache.objects;

import org.jspecify.annotations.NullMarked;
