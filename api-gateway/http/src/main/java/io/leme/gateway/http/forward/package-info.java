/// Forwards requests to aggregated API servers, also those that upgrade their connection.
///
/// Invariants: the caller's credentials never reach a server, and only the gateway names the user.
///
/// Threads: that of the request.
@NullMarked
package io.leme.gateway.http.forward;

import org.jspecify.annotations.NullMarked;
