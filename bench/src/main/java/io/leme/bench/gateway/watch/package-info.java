/// Watches in protobuf as informers keep them, at little cost to the driver: of an event, only the
/// type and the resource version are read.
@NullMarked
package io.leme.bench.gateway.watch;

import org.jspecify.annotations.NullMarked;
