/// Between protobuf and the types of the store: checks of requests, in etcd's order and with its
/// errors; the conversion of requests to commands and of results to responses; and response
/// headers.
///
/// A request is converted only after it has passed the checks.
@NullMarked
package io.leme.store.rpc.convert;

import org.jspecify.annotations.NullMarked;
