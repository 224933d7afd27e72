/// The streaming protocols of Kubernetes, which run on an upgraded connection.
///
/// The remote command protocol connects a client with a [RemoteProcess]: over SPDY with one stream
/// for each standard stream, or over WebSocket with the number of a channel in each message. Port
/// forwarding connects it with a [PortServer]: over SPDY, over SPDY tunnelled in a WebSocket, or
/// over channels.
///
/// The thread of the request reads the connection, and processes and ports run in background tasks.
@NullMarked
package io.leme.gateway.http.session;

import org.jspecify.annotations.NullMarked;
