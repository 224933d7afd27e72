/// etcd's KV service.
///
/// Writes become commands and responses by the classes of `rpc.convert`. Ranges have a separate
/// path: keys and values are encoded as they come from storage, without objects of generated
/// classes, and the response to a range of many keys is read while gRPC sends it.
@NullMarked
package io.leme.store.rpc.kv;

import org.jspecify.annotations.NullMarked;
