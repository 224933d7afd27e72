/// Unary gRPC calls as one frame that comes in and one write that goes out, for the ports of the
/// store and of the gateway. Connections, flow control and header compression stay with Netty.
///
/// Everything belongs to the event loop of its connection, unless a class says otherwise.
@NullMarked
package io.leme.common.http2;

import org.jspecify.annotations.NullMarked;
