/// Loads RocksDB, for the state of a member and the index of a gateway.
@NullMarked
package io.leme.common.rocksdb;

import org.jspecify.annotations.NullMarked;
