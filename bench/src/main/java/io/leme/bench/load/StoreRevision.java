package io.leme.bench.load;

import io.leme.wire.rpc.KVGrpc;

/// Reads the store's revision, linearizably.
final class StoreRevision {
    private StoreRevision() {}

    static long latest(Connections connections, KeyGenerator keys) {
        return KVGrpc.newBlockingStub(connections.get(0))
                .range(Loads.all(keys).setLimit(1).setKeysOnly(true).build())
                .getHeader()
                .getRevision();
    }
}
