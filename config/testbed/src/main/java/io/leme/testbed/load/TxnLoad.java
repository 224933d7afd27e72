package io.leme.testbed.load;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.leme.wire.rpc.Compare;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import java.util.concurrent.atomic.AtomicLongArray;

/// Load of the transaction by which Kubernetes updates an object: if the key still has the last
/// read mod revision, put it, else get it.
///
/// The mod revisions come from the responses, so nearly every transaction puts. One of two
/// concurrent transactions on the same key fails its comparison.
public final class TxnLoad {
    private final Values values;
    private final KeyGenerator keys;
    private final AtomicLongArray modRevisions;

    /// Makes the value of a request from its number and the time at which it was due.
    @FunctionalInterface
    public interface Values {
        ByteString of(long sequence, long dueAt);
    }

    private TxnLoad(KeyGenerator keys, Values values) {
        this.values = values;
        this.keys = keys;
        this.modRevisions = new AtomicLongArray(keys.count());
    }

    public static Load of(Connections connections, KeyGenerator keys, Values values) {
        return new GrpcLoad(connections, new TxnLoad(keys, values)::call);
    }

    private void call(Channel channel, long sequence, Load.Done done) {
        GrpcLoad.send(
                channel,
                KVGrpc.getTxnMethod(),
                request(sequence, done.dueAt()),
                answer -> updateModRevision(sequence, answer),
                done);
    }

    private TxnRequest request(long sequence, long dueAt) {
        int number = keys.number(sequence);
        ByteString key = keys.at(number);
        return TxnRequest.newBuilder()
                .addCompare(
                        Compare.newBuilder()
                                .setResult(Compare.CompareResult.EQUAL)
                                .setTarget(Compare.CompareTarget.MOD)
                                .setKey(key)
                                .setModRevision(modRevisions.get(number)))
                .addSuccess(
                        RequestOp.newBuilder()
                                .setRequestPut(
                                        PutRequest.newBuilder()
                                                .setKey(key)
                                                .setValue(values.of(sequence, dueAt))))
                .addFailure(
                        RequestOp.newBuilder()
                                .setRequestRange(RangeRequest.newBuilder().setKey(key)))
                .build();
    }

    private void updateModRevision(long sequence, TxnResponse answer) {
        int number = keys.number(sequence);
        if (answer.getSucceeded()) {
            modRevisions.set(number, answer.getHeader().getRevision());
        } else if (answer.getResponsesCount() == 1
                && answer.getResponses(0).getResponseRange().getKvsCount() == 1) {
            modRevisions.set(
                    number, answer.getResponses(0).getResponseRange().getKvs(0).getModRevision());
        }
    }
}
