/// All errors that the store returns, with their gRPC codes and exact texts. Both are part of
/// etcd's API, because clients match on them.
@NullMarked
package io.leme.store.error;

import org.jspecify.annotations.NullMarked;
