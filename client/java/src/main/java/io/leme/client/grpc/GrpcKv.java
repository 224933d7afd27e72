package io.leme.client.grpc;

import io.leme.client.grpc.channel.CallKind;
import io.leme.client.grpc.channel.UnaryCalls;
import io.leme.client.grpc.convert.KvRequestConverter;
import io.leme.client.grpc.convert.KvResponseConverter;
import io.leme.client.kv.Author;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.DeleteOptions;
import io.leme.client.kv.DeleteResult;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.Kv;
import io.leme.client.kv.Operation;
import io.leme.client.kv.PutOptions;
import io.leme.client.kv.PutResult;
import io.leme.client.kv.RangeOptions;
import io.leme.client.kv.RangeResult;
import io.leme.client.kv.Txn;
import io.leme.client.kv.TxnResult;
import io.leme.wire.rpc.CompactionRequest;
import io.leme.wire.rpc.KVGrpc;
import java.util.concurrent.CompletableFuture;

/// Implements [Kv] on etcd's KV service.
public record GrpcKv(UnaryCalls calls) implements Kv {

    @Override
    public CompletableFuture<RangeResult> rangeAsync(KeyRange keys, RangeOptions options) {
        return calls.read(
                KVGrpc.getRangeMethod(),
                KvRequestConverter.range(keys, options),
                KvResponseConverter::range);
    }

    @Override
    public RangeResult range(KeyRange keys, RangeOptions options) {
        return calls.await(
                KVGrpc.getRangeMethod(),
                KvRequestConverter.range(keys, options),
                CallKind.READ,
                Author.NONE,
                KvResponseConverter::range);
    }

    @Override
    public CompletableFuture<PutResult> putAsync(
            ByteSequence key, ByteSequence value, PutOptions options) {
        return calls.write(
                KVGrpc.getPutMethod(),
                KvRequestConverter.put(new Operation.Put(key, value, options)),
                KvResponseConverter::put);
    }

    @Override
    public CompletableFuture<DeleteResult> deleteAsync(KeyRange keys, DeleteOptions options) {
        return calls.write(
                KVGrpc.getDeleteRangeMethod(),
                KvRequestConverter.delete(keys, options),
                KvResponseConverter::delete);
    }

    @Override
    public CompletableFuture<TxnResult> txnAsync(Txn txn) {
        return txnAsync(txn, Author.NONE);
    }

    @Override
    public TxnResult txn(Txn txn) {
        return txn(txn, Author.NONE);
    }

    @Override
    public CompletableFuture<TxnResult> txnAsync(Txn txn, Author author) {
        return calls.call(
                KVGrpc.getTxnMethod(),
                KvRequestConverter.txn(txn),
                txn.isReadOnly() ? CallKind.READ : CallKind.WRITE,
                author,
                KvResponseConverter::txn);
    }

    @Override
    public TxnResult txn(Txn txn, Author author) {
        return calls.await(
                KVGrpc.getTxnMethod(),
                KvRequestConverter.txn(txn),
                txn.isReadOnly() ? CallKind.READ : CallKind.WRITE,
                author,
                KvResponseConverter::txn);
    }

    @Override
    public CompletableFuture<Long> compactAsync(long revision, boolean physical) {
        return calls.write(
                KVGrpc.getCompactMethod(),
                CompactionRequest.newBuilder().setRevision(revision).setPhysical(physical).build(),
                answer -> answer.getHeader().getRevision());
    }
}
