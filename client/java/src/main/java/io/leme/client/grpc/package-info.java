/// Implementation of the client on gRPC. Internal: applications use the other packages only.
///
/// This package and those below it are the only ones that import gRPC and protobuf. Their classes
/// are public only where another package of the client needs them.
///
/// - `channel`: channels to the endpoints, and unary calls with their retries.
/// - `stream`: watchers and lease renewals, on streams that reconnect.
/// - `convert`: the client's types to protobuf messages and back.
///
/// Network threads only parse and pass on: listeners and futures of the caller run on the client's
/// executors.
@NullMarked
package io.leme.client.grpc;

import org.jspecify.annotations.NullMarked;
