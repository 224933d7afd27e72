package io.leme.bench.verify.store;

import com.google.protobuf.ByteString;
import io.leme.bench.verify.recording.Recording;
import io.leme.bench.verify.store.AbandonedWriteCheck.Abandonment;
import io.leme.testbed.cluster.GrpcEndpoint;

/// Puts one key again and again, and gives up many of its calls early.
record ImpatientWriter(RoamingCaller caller, Recording recording, ByteString key) {
    void write() {
        String value = AbandonedWriteCheck.traceable(recording.round().uniqueValue());
        GrpcEndpoint gateway = caller.member();
        KvCall call =
                caller.impatiently(
                        () -> caller.send(Transactions.of(Transactions.put(key, value))));
        if (!call.outcome().isAnswered() && caller.hasReadAll(gateway)) {
            recording.add(new Abandonment(value, System.nanoTime()));
        }
    }
}
