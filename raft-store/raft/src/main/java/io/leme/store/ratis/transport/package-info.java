/// Streams of messages between members: gRPC's wire format on Netty's HTTP/2.
///
/// A member has one connection to each member that it calls ([PeerLink]), and one thread for all
/// connections ([PeerEventLoop]). A call is a [PeerStream]. The format is gRPC's, because earlier
/// releases speak no other. gRPC's library is not used, so that a message is encoded straight into
/// the socket's buffer. Messages are never compressed.
///
/// Any thread may send, and never waits or runs a listener by doing so. Listeners run on the event
/// loop and must not block: what may block goes through [PeerStream#offload].
@NullMarked
package io.leme.store.ratis.transport;

import org.jspecify.annotations.NullMarked;
