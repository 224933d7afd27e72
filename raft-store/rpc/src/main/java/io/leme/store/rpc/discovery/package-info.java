/// The clients with which a new member registers in a discovery service and reads its entries: over
/// HTTP for etcd's v2 protocol, and over gRPC for v3.
@NullMarked
package io.leme.store.rpc.discovery;

import org.jspecify.annotations.NullMarked;
