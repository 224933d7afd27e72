/// The HTTP API of the gateway: the types that its server, filters and handlers share.
///
/// A request arrives in `http.engine`, passes the filters in `http.filter`, and is dispatched by
/// [Routes] to a handler in `http.resource`, `http.discovery`, `http.openapi`, `http.connect` or
/// `http.probe`. An [Exchange] is a request with what the filters have added to it; a [Reply] is
/// the response, complete, chunked, streamed, or an upgrade of the connection.
///
/// An exchange belongs to one virtual thread from the first filter to the last byte of its reply,
/// so filters and handlers are plain blocking code and can be tested without a port. Watches of
/// complete objects are the exception: event loops write them, because a thousand watchers would be
/// a thousand threads to wake.
@NullMarked
package io.leme.gateway.http;

import org.jspecify.annotations.NullMarked;
