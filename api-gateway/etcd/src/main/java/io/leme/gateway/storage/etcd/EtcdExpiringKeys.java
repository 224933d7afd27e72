package io.leme.gateway.storage.etcd;

import io.leme.client.LemeClient;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.PutOptions;
import io.leme.gateway.storage.ExpiringKeys;
import java.time.Duration;

/// Expiring keys on one lease of the store. A renewal makes no new revision.
public final class EtcdExpiringKeys implements ExpiringKeys {
    private final LemeClient client;
    private final Duration timeToLive;

    /// 0 for none.
    private long lease;

    public EtcdExpiringKeys(LemeClient client, Duration timeToLive) {
        this.client = client;
        this.timeToLive = timeToLive;
    }

    @Override
    public void renew(String key, byte[] value) {
        onLease(() -> client.leases().keepAliveOnce(lease));
        if (lease == 0) {
            lease = client.leases().grant(timeToLive.toSeconds()).id();
        }
        ByteSequence bytes = ByteSequence.utf8(key);
        if (client.kv().get(bytes).first().filter(each -> each.lease() == lease).isEmpty()) {
            client.kv()
                    .put(bytes, ByteSequence.wrap(value), PutOptions.standard().withLease(lease));
        }
    }

    @Override
    public void revoke() {
        onLease(() -> client.leases().revoke(lease));
        lease = 0;
    }

    /// Makes a call if there is a lease, and forgets one that has expired.
    private void onLease(Runnable call) {
        try {
            if (lease != 0) {
                call.run();
            }
        } catch (StoreException failure) {
            if (!failure.is(ErrorReason.LEASE_NOT_FOUND)) {
                throw failure;
            }
            lease = 0;
        }
    }
}
