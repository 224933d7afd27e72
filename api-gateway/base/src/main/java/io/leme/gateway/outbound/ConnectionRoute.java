package io.leme.gateway.outbound;

import java.util.Optional;

/// The key of the connection pool: requests with the same route can share a connection.
///
/// @param proxy that of the options, or else that of the environment
record ConnectionRoute(HttpUrl origin, DialOptions options, Optional<HttpUrl> proxy) {
    /// The proxy if it gets the requests themselves, and makes no tunnel: for plain HTTP.
    Optional<HttpUrl> forwardingProxy() {
        return proxy.filter(each -> !origin.isSecure() && each.scheme().startsWith("http"));
    }
}
