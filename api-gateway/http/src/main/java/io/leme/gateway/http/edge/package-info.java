/// What concerns those in front of the gateway, browsers and authenticating proxies. These handlers
/// wrap the whole handler chain, and only if they are configured.
@NullMarked
package io.leme.gateway.http.edge;

import org.jspecify.annotations.NullMarked;
