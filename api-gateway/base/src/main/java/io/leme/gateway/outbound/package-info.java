/// The HTTP client for webhooks, OpenID issuers and aggregated API servers, with the behaviour of
/// Go's `net/http` as client-go configures it. It is built on Netty, because the JDK's client sends
/// no pings, and can't dial another address than that of the URL's host.
///
/// [OutboundClient] follows redirects and repeats requests. A [ConnectionPool] lends it a
/// [PooledConnection], which a [Dialer] has made, for one [OutboundCall]. If the [EgressSelector]
/// names an [EgressProxy], the connection is a tunnel through it, or it fails.
///
/// No message has the credentials of a URL or the value of a header field of a request.
///
/// Threads: any; callers block. No thread runs before the first call.
@NullMarked
package io.leme.gateway.outbound;

import org.jspecify.annotations.NullMarked;
