/// Connections to an API server over TLS, with HTTP/1.1 or HTTP/2, for a client that a kubeconfig
/// describes.
///
/// Requests are sent in *slots*, with one request in flight each. With HTTP/2, several slots may
/// share a connection, as the requests of one Go client do.
@NullMarked
package io.leme.testbed.http;

import org.jspecify.annotations.NullMarked;
