/// The garbage collector: deletes dependents whose owners are gone. In a full cluster it is part of
/// the controller manager; here it is built in, so that `kubectl delete` works with every
/// `--cascade`.
///
/// Terms. A **dependent** names its **owners** in `metadata.ownerReferences`, by uid. With
/// *background* propagation, dependents are deleted after their owner. With *foreground*, the
/// finalizer `foregroundDeletion` keeps the owner until all dependents that block it are deleted.
/// With *orphan*, the finalizer `orphan` keeps it until no dependent refers to it any more.
///
/// Invariants. Nothing is kept for an object that needs no work: dependents are found through the
/// caches and indexes, which may be stale. So the store is read before an object is deleted because
/// of a missing owner, and every delete has the uid as a precondition. An owner that can't be
/// looked up keeps its dependents as they are. Several gateways, and a controller manager beside
/// them, may collect at once.
@NullMarked
package io.leme.gateway.controller.garbage;

import org.jspecify.annotations.NullMarked;
