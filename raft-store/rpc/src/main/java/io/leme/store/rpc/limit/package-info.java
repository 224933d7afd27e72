/// Bounds the connections of the client port, and what they hold while they are open.
///
/// A connection is *admitted* while there is room for it. Others are *surplus*: they serve health
/// checks for a few seconds, and refuse all other requests with an error that says why. Bodies of
/// requests are not counted here, but by `rpc.call.InboundMemory`.
///
/// No connection can take all of the memory for responses ([ResponseMemory]), of what services
/// bound ([ConnectionShare]), or of its event loop ([LoopTurns]).
@NullMarked
package io.leme.store.rpc.limit;

import org.jspecify.annotations.NullMarked;
