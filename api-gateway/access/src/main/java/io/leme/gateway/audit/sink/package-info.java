/// Delivers encoded audit events to the log or a webhook.
///
/// A *sink* stores events: the log or a webhook. A *delivery* hands them to a sink in one of the
/// modes of kube-apiserver: while the request waits, or in batches from a buffer.
///
/// Invariants: buffers are bounded in bytes, every wait has a limit, and every event that is not
/// stored is counted.
@NullMarked
package io.leme.gateway.audit.sink;

import org.jspecify.annotations.NullMarked;
