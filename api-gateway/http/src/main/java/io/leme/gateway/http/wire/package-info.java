/// HTTP/1.1, WebSocket and SPDY/3.1 on blocking streams of bytes. Netty's codecs write the frames,
/// and parse all but those of WebSocket.
///
/// Each connection has one thread that reads it. All buffers are bounded: a slow consumer stops
/// that thread, and so the peer.
@NullMarked
package io.leme.gateway.http.wire;

import org.jspecify.annotations.NullMarked;
