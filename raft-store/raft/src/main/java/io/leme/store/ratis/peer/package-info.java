/// Calls between members, over the peer port.
///
/// [PeerPort] serves two gRPC services: Ratis' protocol between servers, and our [PeerService]
/// ([PeerProtocol]) with forwarded entries, read indexes, commit notices, checkpoints, and the
/// calls of the layers above. [PeerChannels] is the client side of both, and [PeerRpc] is what
/// Ratis sees of them. Small calls to a member share one stream ([CallStream]).
///
/// Small messages are handled on the event loop that has read them, because handing one to another
/// thread would be most of its cost. Handlers may wait for Ratis' lock, and for nothing else. Calls
/// of another cluster are refused. [PeerTraffic] counts all messages.
@NullMarked
package io.leme.store.ratis.peer;

import org.jspecify.annotations.NullMarked;
