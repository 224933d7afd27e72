/// The verbs of stored resources, implemented once for all kinds, like the generic registry of
/// kube-apiserver.
///
/// `StoredResource` combines a strategy with an object store and delegates each verb to an
/// operation. The order of a write is: defaults, mutating admission, `managedFields`, preparation
/// by the strategy, validation, validating admission, reservations, store.
@NullMarked
package io.leme.gateway.registry.generic;

import org.jspecify.annotations.NullMarked;
