/// Audit: the events of `audit.k8s.io/v1` that a policy asks for.
///
/// The *policy* chooses a *level* for each request, which says whether its bodies are recorded. A
/// request has an event for each *stage* that it reaches. A *backend* encodes events and hands them
/// to a sink, which is the log or a webhook. An *audit id* identifies a request in the client, the
/// gateway and the events.
///
/// Invariants: an event is one line, whatever the caller has sent. It contains no credentials of
/// the caller. Every event that is lost is counted.
@NullMarked
package io.leme.gateway.audit;

import org.jspecify.annotations.NullMarked;
