/// The parts of all controllers: shared informers, work queues and events, like those of client-go.
///
/// One invariant differs from client-go, and replaces the expectations of Kubernetes' controllers:
/// a sync is over only when the informers have seen its writes. The next sync of the same key
/// therefore never reads a state from before them. After a write with an unknown outcome, the
/// informer of its kind first catches up with the server. If the store commits that write even
/// later, a pod with a generated name can be created twice, as in Kubernetes.
///
/// The client of the official Java library and fabric8 are not used, because they need HTTP, typed
/// models of all kinds, and threads for each informer.
@NullMarked
package io.leme.controllers.informer;

import org.jspecify.annotations.NullMarked;
