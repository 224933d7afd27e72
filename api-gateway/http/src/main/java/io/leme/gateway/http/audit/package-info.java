/// The steps of the handler chain that give a request its audit id, and record its audit events.
///
/// Used by `http.filter.HandlerChain`.
@NullMarked
package io.leme.gateway.http.audit;

import org.jspecify.annotations.NullMarked;
