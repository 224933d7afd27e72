package io.leme.gateway.storage.etcd;

import io.leme.client.LemeClient;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectStores;
import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.keyed.KeyObjectStore;
import java.util.function.LongSupplier;

/// Opens object stores that share one client. The owner of the client closes it.
public final class EtcdObjectStores implements ObjectStores {

    private final LongSupplier nanoTime;
    private final EtcdKeySpace keys;
    private final String prefix;

    /// @param prefix of all keys, in the place of `/registry`
    public EtcdObjectStores(LemeClient client, String prefix, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.keys = new EtcdKeySpace(client, nanoTime);
        this.prefix = prefix;
    }

    @Override
    public ObjectStore open(StoredType type) {
        return new KeyObjectStore(keys, type.withRoot(prefix), nanoTime);
    }
}
