/// A fast path beside gRPC's HTTP/2 transport, which creates streams, queues, tasks and promises
/// for everything that a call can be.
///
/// Unary calls of the KV service are served as one frame that comes in and one write that goes out;
/// the messages of bidirectional streams are written into the HTTP/2 stream without gRPC's framer.
/// Interceptors and services are the same as for gRPC, which serves all other calls. Connections,
/// flow control and header compression stay with Netty.
///
/// Everything belongs to the event loop of its connection, unless a class says otherwise.
@NullMarked
package io.leme.store.rpc.http2;

import org.jspecify.annotations.NullMarked;
