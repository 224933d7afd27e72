/// The paths and formats of etcd's JSON API, which the store and the gateway both serve.
@NullMarked
package io.leme.common.etcdjson;

import org.jspecify.annotations.NullMarked;
