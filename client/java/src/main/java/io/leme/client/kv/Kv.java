package io.leme.client.kv;

import io.leme.client.error.Await;
import java.util.concurrent.CompletableFuture;

/// Reads and changes keys.
///
/// Each request has an asynchronous and a blocking method. The asynchronous one returns a future
/// that completes on the client's executor, and fails always with
/// [StoreException][io.leme.client.error.StoreException]. Cancelling the future cancels the request
/// if it is still in flight. The blocking method waits for the future and throws it.
///
/// Reads are retried, on other endpoints too, until the request timeout. Writes are retried only if
/// they have certainly not left this process; a write whose response is lost fails with
/// [UNKNOWN_OUTCOME][io.leme.client.error.ErrorFamily#UNKNOWN_OUTCOME].
public interface Kv {
    /// Reads a range.
    CompletableFuture<RangeResult> rangeAsync(KeyRange keys, RangeOptions options);

    /// Puts a key.
    CompletableFuture<PutResult> putAsync(ByteSequence key, ByteSequence value, PutOptions options);

    /// Deletes every key of a range, in one revision.
    CompletableFuture<DeleteResult> deleteAsync(KeyRange keys, DeleteOptions options);

    /// Runs a transaction. A transaction without writes is retried like a read.
    CompletableFuture<TxnResult> txnAsync(Txn txn);

    /// Runs a transaction for an author, whom Leme records with the revision.
    default CompletableFuture<TxnResult> txnAsync(Txn txn, Author author) {
        return txnAsync(txn);
    }

    /// Discards the key history before a revision. Completes with the revision of the store.
    ///
    /// @param physical wait until the space has been freed, not only until the history is
    ///   unreadable
    CompletableFuture<Long> compactAsync(long revision, boolean physical);

    default RangeResult range(KeyRange keys, RangeOptions options) {
        return Await.answer(rangeAsync(keys, options));
    }

    /// Reads the latest value of one key, linearizably.
    default RangeResult get(ByteSequence key) {
        return range(KeyRange.single(key), RangeOptions.standard());
    }

    default PutResult put(ByteSequence key, ByteSequence value, PutOptions options) {
        return Await.answer(putAsync(key, value, options));
    }

    default PutResult put(ByteSequence key, ByteSequence value) {
        return put(key, value, PutOptions.standard());
    }

    default DeleteResult delete(KeyRange keys, DeleteOptions options) {
        return Await.answer(deleteAsync(keys, options));
    }

    /// Deletes one key.
    default DeleteResult delete(ByteSequence key) {
        return delete(KeyRange.single(key), DeleteOptions.standard());
    }

    default TxnResult txn(Txn txn) {
        return Await.answer(txnAsync(txn));
    }

    default TxnResult txn(Txn txn, Author author) {
        return Await.answer(txnAsync(txn, author));
    }

    default long compact(long revision, boolean physical) {
        return Await.answer(compactAsync(revision, physical));
    }
}
