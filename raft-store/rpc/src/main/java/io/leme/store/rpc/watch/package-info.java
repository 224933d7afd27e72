/// etcd's Watch service: one gRPC stream for many watchers, which the watch hub serves.
///
/// The hub encodes each event once; responses are composed of encoded events. On a network
/// connection they are written into the HTTP/2 stream directly, and in-process calls get their
/// bytes through gRPC. A gateway passes the responses for a key space on unchanged
/// (`RelayedSpace`).
///
/// Events of a stream are sent by the hub's thread only, and nothing is sent after the stream's
/// end.
@NullMarked
package io.leme.store.rpc.watch;

import org.jspecify.annotations.NullMarked;
