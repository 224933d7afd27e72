/// Secrets and ConfigMaps that only a container could have written. Such an object is *assumed*: it
/// is never created, but pods do not wait for it.
///
/// An annotation of the namespace holds what is assumed, so it outlives the container, as the
/// object would. [AssumedObjects] adds to it when a pod succeeds, and [WriterSearch] while a pod
/// waits.
@NullMarked
package io.leme.simulation.node.assumed;

import org.jspecify.annotations.NullMarked;
