/// The keys of applications: each namespace has a key space, served over REST and over etcd's gRPC
/// API on the gateway's port.
///
/// `rest` and `grpc` decode requests, and send them through the same filters as requests for
/// objects. `space` implements them, and `store` has the layout.
@NullMarked
package io.leme.gateway.keys;

import org.jspecify.annotations.NullMarked;
