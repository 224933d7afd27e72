package io.leme.client.concurrency;

import io.leme.client.concurrency.KeyQueue.Place;
import io.leme.client.grpc.channel.StoreExceptions;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.Compare;
import io.leme.client.kv.Operation;
import io.leme.client.kv.PutOptions;
import io.leme.client.kv.Txn;
import java.util.concurrent.CompletableFuture;

/// A won election, until it is closed or [#lost].
public final class Leadership implements AutoCloseable {
    private final KeyQueue queue;
    private final Place place;

    Leadership(KeyQueue queue, Place place) {
        this.queue = queue;
        this.place = place;
    }

    /// Changes the value that others see.
    ///
    /// @throws io.leme.client.error.StoreException `LEASE_NOT_FOUND` if the leadership is lost
    public void proclaim(ByteSequence value) {
        queue.session().requireNotLost();
        PutOptions options = PutOptions.standard().withLease(queue.session().lease());
        Txn change = Txn.when(place.exists()).then(Operation.put(place.key(), value, options));
        if (!queue.session().client().kv().txn(change).succeeded()) {
            throw StoreExceptions.leaseNotFound();
        }
    }

    /// Completes when the leadership has ended or may have: it was closed, its key was deleted or
    /// can't be watched, or its [session][Session#lost] is lost.
    public CompletableFuture<Void> lost() {
        return place.loss().newFuture();
    }

    /// A condition for transactions that may change the store only while this caller leads.
    public Compare stillLeading() {
        return place.exists();
    }

    /// Gives the leadership to the next one who stands for election. If the store can't be reached,
    /// the session does so as soon as it can.
    @Override
    public void close() {
        queue.leave(place);
    }
}
