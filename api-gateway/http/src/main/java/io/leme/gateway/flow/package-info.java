/// API Priority and Fairness: decides which requests run, which wait and which are refused.
///
/// A *flow schema* assigns a request to a *priority level*, and to a *flow* within it, such as all
/// requests of one user. A running request holds a *seat* of its level. The handler chain asks
/// [io.leme.gateway.flow.FlowControl] for seats; a controller passes it the stored configuration.
@NullMarked
package io.leme.gateway.flow;

import org.jspecify.annotations.NullMarked;
