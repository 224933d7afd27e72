package io.leme.gateway.outbound;

import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The key of the connection pool: requests with the same route can share a connection.
///
/// @param proxy that of the options, or else that of the environment
record ConnectionRoute(HttpUrl origin, DialOptions options, Optional<HttpUrl> proxy) {
    /// The proxy if it gets the requests themselves, and makes no tunnel: for plain HTTP.
    Optional<HttpUrl> forwardingProxy() {
        return proxy.filter(each -> !origin.isSecure() && each.scheme().startsWith("http"));
    }

    /// Written out, as is [#hashCode], because linking the generated methods of the nested records
    /// takes a command 30 ms.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ConnectionRoute route
                && origin.scheme().equals(route.origin.scheme())
                && origin.host().equals(route.origin.host())
                && origin.port() == route.origin.port()
                && Objects.equals(options, route.options)
                && proxy.equals(route.proxy);
    }

    @Override
    public int hashCode() {
        return origin.host().hashCode();
    }
}
