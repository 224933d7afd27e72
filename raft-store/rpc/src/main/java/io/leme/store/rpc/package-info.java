/// The port for clients: it listens on TCP ports and Unix sockets, negotiates TLS and the protocol
/// of each connection, and connects the services to it.
///
/// etcd's gRPC services are in `kv`, `watch`, `service` and `recipe`, one class each. The HTTP
/// endpoints and the JSON gateway are in `http`, and a fast path beside gRPC's transport in
/// `http2`. What all calls share is in `call`, `telemetry` and `convert`.
///
/// A unary call passes the interceptors of `call`, the checks of `convert`, and a method of its
/// service, which calls `io.leme.store.service` and converts the result. All of that runs on the
/// event loop and never blocks. Calls that have to wait, for other clients or for a slow reader of
/// a stream, run on virtual threads.
///
/// This package and its subpackages are the only ones of the store that see gRPC and Netty.
@NullMarked
package io.leme.store.rpc;

import org.jspecify.annotations.NullMarked;
