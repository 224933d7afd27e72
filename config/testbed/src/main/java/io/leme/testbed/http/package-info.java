/// The client of an API server: TLS with HTTP/1.1 or HTTP/2, for a user that a kubeconfig
/// describes.
///
/// An [ApiCaller] sends single requests, [ApiLoad]s and [ApiWatch]es in *slots*. With HTTP/2,
/// several slots may share a connection, as the requests of one Go client do. [WatchStreams] reads
/// the watches of a store from the same kind of connection.
@NullMarked
package io.leme.testbed.http;

import org.jspecify.annotations.NullMarked;
