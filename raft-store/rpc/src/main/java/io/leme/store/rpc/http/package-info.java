/// The HTTP endpoints of the client port that are not gRPC: health checks, version, metrics, and
/// etcd's JSON gateway, over HTTP/1.1 and HTTP/2.
///
/// A request is received completely before it is handled, within limits for one body and for all
/// together. A response is a complete text, or a stream of JSON lines. An HTTP/1.1 connection may
/// also become a WebSocket for one call. The gateway calls the services through an in-process gRPC
/// channel.
@NullMarked
package io.leme.store.rpc.http;

import org.jspecify.annotations.NullMarked;
