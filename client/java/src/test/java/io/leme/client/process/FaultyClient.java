package io.leme.client.process;

import io.leme.client.LemeClient;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.DeleteOptions;
import io.leme.client.kv.DeleteResult;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.Kv;
import io.leme.client.kv.PutOptions;
import io.leme.client.kv.PutResult;
import io.leme.client.kv.RangeOptions;
import io.leme.client.kv.RangeResult;
import io.leme.client.kv.Txn;
import io.leme.client.kv.TxnResult;
import io.leme.client.lease.LeaseGrant;
import io.leme.client.lease.LeaseKeepAlive;
import io.leme.client.lease.LeaseListener;
import io.leme.client.lease.LeaseTimeToLive;
import io.leme.client.lease.Leases;
import io.leme.client.maintenance.Maintenance;
import io.leme.client.watch.Watches;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/// A client whose transactions and deletions can fail, while its leases are renewed.
final class FaultyClient implements LemeClient {
    private final LemeClient real;
    private final List<LeaseListener> listeners = new CopyOnWriteArrayList<>();
    private volatile Function<Txn, CompletableFuture<TxnResult>> transactions;
    private volatile boolean deletionsFail;
    private final AtomicInteger deletions = new AtomicInteger();

    FaultyClient(LemeClient real) {
        this.real = real;
        this.transactions = real.kv()::txnAsync;
    }

    static <T> CompletableFuture<T> failure(ErrorFamily family) {
        return CompletableFuture.failedFuture(
                new StoreException(family, ErrorCode.UNAVAILABLE, "injected"));
    }

    void answerTransactions(Function<Txn, CompletableFuture<TxnResult>> answer) {
        transactions = answer;
    }

    int deletions() {
        return deletions.get();
    }

    void failDeletions() {
        deletionsFail = true;
    }

    /// Reports all leases as lost, as after an outage that the store's leases have outlived.
    void loseLeases() {
        var cause = new StoreException(ErrorFamily.NOT_NOW, ErrorCode.UNAVAILABLE, "injected");
        listeners.forEach(listener -> listener.onLost(cause));
    }

    void heal() {
        transactions = real.kv()::txnAsync;
        deletionsFail = false;
    }

    @Override
    public Duration requestTimeout() {
        return real.requestTimeout();
    }

    @Override
    public Kv kv() {
        return new FaultyKv();
    }

    @Override
    public Watches watches() {
        return real.watches();
    }

    @Override
    public Leases leases() {
        return new ObservedLeases();
    }

    @Override
    public Maintenance maintenance() {
        return real.maintenance();
    }

    @Override
    public void close() {
        real.close();
    }

    private final class FaultyKv implements Kv {
        @Override
        public CompletableFuture<TxnResult> txnAsync(Txn txn) {
            return transactions.apply(txn);
        }

        @Override
        public CompletableFuture<DeleteResult> deleteAsync(KeyRange keys, DeleteOptions options) {
            deletions.incrementAndGet();
            return deletionsFail
                    ? failure(ErrorFamily.NOT_NOW)
                    : real.kv().deleteAsync(keys, options);
        }

        @Override
        public CompletableFuture<RangeResult> rangeAsync(KeyRange keys, RangeOptions options) {
            return real.kv().rangeAsync(keys, options);
        }

        @Override
        public CompletableFuture<PutResult> putAsync(
                ByteSequence key, ByteSequence value, PutOptions options) {
            return real.kv().putAsync(key, value, options);
        }

        @Override
        public CompletableFuture<Long> compactAsync(long revision, boolean physical) {
            return real.kv().compactAsync(revision, physical);
        }
    }

    private final class ObservedLeases implements Leases {
        @Override
        public CompletableFuture<LeaseGrant> grantAsync(long ttlSeconds, long id) {
            return real.leases().grantAsync(ttlSeconds, id);
        }

        @Override
        public CompletableFuture<Long> revokeAsync(long id) {
            return real.leases().revokeAsync(id);
        }

        @Override
        public CompletableFuture<LeaseTimeToLive> timeToLiveAsync(long id, boolean keys) {
            return real.leases().timeToLiveAsync(id, keys);
        }

        @Override
        public CompletableFuture<List<Long>> leasesAsync() {
            return real.leases().leasesAsync();
        }

        @Override
        public CompletableFuture<Long> keepAliveOnceAsync(long id) {
            return real.leases().keepAliveOnceAsync(id);
        }

        @Override
        public LeaseKeepAlive keepAlive(long id, LeaseListener listener) {
            listeners.add(listener);
            return real.leases().keepAlive(id, listener);
        }
    }
}
