/// The storage interface of the registry: get, list, create, guaranteed update, delete and watch of
/// the objects of one type.
///
/// Terms. An [io.leme.gateway.storage.ObjectStore] contains the objects of one resource type; their
/// versions are revisions of the whole store. A **guaranteed update** reads an object, lets a
/// function decide on the change, and writes only if the object has not changed in between; else it
/// starts again, a limited number of times. A **signal** is a message of a watch.
///
/// Invariants: returned trees are shared and never changed. A write with an unknown outcome is
/// answered with 504 and never retried. Every watch of a type receives the same events in revision
/// order.
///
/// Implemented in memory (tests), on the client of the store (`storage.etcd`) and by the cache.
@NullMarked
package io.leme.gateway.storage;

import org.jspecify.annotations.NullMarked;
