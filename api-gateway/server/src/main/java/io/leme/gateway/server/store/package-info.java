/// The stores of a gateway: the connections to them, and which resource is in which.
///
/// Used by the first stage of the gateway's start.
@NullMarked
package io.leme.gateway.server.store;

import org.jspecify.annotations.NullMarked;
