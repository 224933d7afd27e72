package io.leme.client.concurrency;

import io.leme.client.LemeClient;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import io.leme.client.grpc.channel.StoreExceptions;
import io.leme.client.lease.LeaseKeepAlive;
import io.leme.client.lease.LeaseListener;
import java.util.concurrent.CompletableFuture;

/// A lease that is renewed until the session is closed. Locks and leaderships belong to a session,
/// and end with it, also when the process dies.
public final class Session implements AutoCloseable {
    private final LemeClient client;
    private final long lease;
    private final CompletableFuture<Void> lost = new CompletableFuture<>();
    private final SessionKeys keys;
    private final LeaseKeepAlive renewal;

    private Session(LemeClient client, long lease) {
        this.client = client;
        this.lease = lease;
        this.keys = new SessionKeys(client, lease, lost);
        this.renewal =
                client.leases()
                        .keepAlive(
                                lease,
                                new LeaseListener() {
                                    @Override
                                    public void onRenewed(long ttlSeconds) {
                                        keys.deleteLateKeys();
                                    }

                                    @Override
                                    public void onLost(StoreException cause) {
                                        lost.complete(null);
                                    }
                                });
    }

    /// Opens a session.
    ///
    /// @param ttlSeconds how long locks remain after this process has died
    public static Session open(LemeClient client, long ttlSeconds) {
        return new Session(client, client.leases().grant(ttlSeconds).id());
    }

    /// The id of the lease, to attach other keys to it.
    public long lease() {
        return lease;
    }

    /// Completes when the lease has expired or may have: all locks of the session are lost then,
    /// and it gets no others.
    public CompletableFuture<Void> lost() {
        return lost.copy();
    }

    /// A lock that is shared by all who use the same name.
    public DistributedLock lock(String name) {
        return new DistributedLock(new KeyQueue(this, name));
    }

    /// An election between all who use the same name.
    public Election election(String name) {
        return new Election(new KeyQueue(this, name));
    }

    LemeClient client() {
        return client;
    }

    SessionKeys keys() {
        return keys;
    }

    /// The store may still have the lease of a lost session, but nobody renews it any more.
    void requireNotLost() {
        if (lost.isDone()) {
            throw StoreExceptions.leaseNotFound();
        }
    }

    /// Revokes the lease, which releases all locks and leaderships of the session. If the store
    /// can't be reached they end with the time to live.
    @Override
    public void close() {
        renewal.close();
        lost.complete(null);
        try {
            client.leases().revoke(lease);
        } catch (StoreException unreachable) {
            if (unreachable.family() == ErrorFamily.BROKEN) {
                throw unreachable;
            }
        }
    }
}
