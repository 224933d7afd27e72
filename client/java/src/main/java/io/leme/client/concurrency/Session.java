package io.leme.client.concurrency;

import io.leme.client.LemeClient;
import io.leme.client.error.StoreException;
import io.leme.client.grpc.channel.InternalListener;
import io.leme.client.grpc.channel.ResultFuture;
import io.leme.client.grpc.channel.StoreExceptions;
import io.leme.client.grpc.log.FailureLog;
import io.leme.client.lease.LeaseGrant;
import io.leme.client.lease.LeaseKeepAlive;
import io.leme.client.lease.LeaseListener;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A lease that is renewed until the session is closed. Locks and leaderships belong to a session,
/// and end with it, also when the process dies.
public final class Session implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Session.class);

    private final LemeClient client;
    private final long lease;
    private final Loss loss = new Loss();
    private final CompletableFuture<Void> firstRenewal = new CompletableFuture<>();
    private final SessionKeys keys;

    private Session(LemeClient client, long lease) {
        this.client = client;
        this.lease = lease;
        this.keys = new SessionKeys(client, lease, loss.happened());
    }

    /// Opens a session.
    ///
    /// @param ttlSeconds how long locks remain after this process has died
    public static Session open(LemeClient client, long ttlSeconds) {
        long sentNanos = System.nanoTime();
        LeaseGrant grant = client.leases().grant(ttlSeconds);
        var session = new Session(client, grant.id());
        session.renew(
                TimeUnit.SECONDS.toNanos(grant.ttlSeconds()) - (System.nanoTime() - sentNanos));
        return session;
    }

    /// @param nanosLeft bounds the first renewal, because the stream learns the time to live only
    ///   from that
    private void renew(long nanosLeft) {
        LeaseKeepAlive renewal = client.leases().keepAlive(lease, new RenewalListener());
        var unusedStop =
                loss.happened().thenRun(renewal::close).thenRun(() -> firstRenewal.complete(null));
        var unused =
                firstRenewal
                        .orTimeout(nanosLeft, TimeUnit.NANOSECONDS)
                        .exceptionally(late -> {
                            lose(late);
                            return null;
                        });
    }

    /// Logs the loss too, because a program that holds a lock need not look at [#lost].
    private void lose(Throwable cause) {
        boolean known = isLost();
        loss.report();
        if (!known) {
            FailureLog.warn(LOG, "the session of lease %x is lost".formatted(lease), cause);
        }
    }

    /// The id of the lease, to attach other keys to it.
    public long lease() {
        return lease;
    }

    /// Completes when the lease has expired or may have, or the session or its client is closed:
    /// all locks of the session are lost then, and it gets no others.
    public CompletableFuture<Void> lost() {
        return loss.newFuture();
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

    boolean isLost() {
        return loss.happened().isDone();
    }

    Loss loss() {
        return loss;
    }

    /// Asks at once whether the lease was revoked, which the next renewal would show only later.
    void checkLease() {
        var unused =
                ResultFuture.detach(client.leases().timeToLiveAsync(lease, false))
                        .thenAccept(left -> {
                            if (!left.exists()) {
                                lose(StoreExceptions.leaseNotFound());
                            }
                        });
    }

    /// The store may still have the lease of a lost session, but nobody renews it any more.
    void requireNotLost() {
        if (isLost()) {
            throw StoreExceptions.leaseNotFound();
        }
    }

    /// Revokes the lease, which releases all locks and leaderships of the session. If the store
    /// can't be reached, or the client is closed, they end with the time to live.
    @Override
    public void close() {
        loss.reportAndWait();
        WaitDeadline.after(client.requestTimeout())
                .awaitQuietly(client.leases().revokeAsync(lease));
    }

    private final class RenewalListener implements LeaseListener, InternalListener {
        @Override
        public void onRenewed(long ttlSeconds) {
            firstRenewal.complete(null);
            keys.deleteLateKeys();
        }

        @Override
        public void onLost(StoreException cause) {
            if (StoreExceptions.isClosed(cause)) {
                loss.report();
            } else {
                lose(cause);
            }
        }
    }
}
