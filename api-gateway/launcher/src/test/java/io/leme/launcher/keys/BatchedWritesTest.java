package io.leme.launcher.keys;

import static io.leme.client.kv.ByteSequence.utf8;
import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.leme.client.LemeClient;
import io.leme.client.error.Await;
import io.leme.client.grpc.GrpcKv;
import io.leme.client.history.Change;
import io.leme.client.history.ChangesQuery;
import io.leme.client.kv.KeyRange;
import io.leme.common.lifecycle.Closer;
import io.leme.gateway.keys.store.Operations;
import io.leme.launcher.cli.TestStore;
import io.leme.wire.batch.BatchGrpc;
import io.leme.wire.batch.BatchedTxn;
import io.leme.wire.batch.TxnOutcome;
import io.leme.wire.batch.TxnsRequest;
import io.leme.wire.batch.TxnsResponse;
import io.leme.wire.rpc.TxnRequest;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The store's service Batch.
@Tag("server")
class BatchedWritesTest {
    private static final int WRITES = 100;

    @AutoClose private final Closer closer = new Closer();

    @Test
    void eachWriteOfABatchHasItsOwnRevisionOutcomeAndAuthor(@TempDir Path folder) throws Exception {
        LemeClient client = connect(closer.add(new TestStore(folder)).endpoint());
        // A new store records authors once it has adopted the latest format.
        eventually(() -> {
            client.kv().put(utf8("first"), utf8(""));
            return client.history()
                            .changes(ChangesQuery.of(KeyRange.single(utf8("first"))))
                            .changes()
                            .getLast()
                            .stamp()
                    != null;
        });

        writeAll(client);

        List<Change> changes =
                client.history().changes(ChangesQuery.of(KeyRange.prefix(utf8("k")))).changes();
        assertThat(changes)
                .hasSize(WRITES / 2)
                .allSatisfy(change ->
                        assertThat(change.stamp().author().user())
                                .isEqualTo(change.event().kv().key().toUtf8()));
    }

    @Test
    void aBatchThatWouldReturnKeysIsRefusedWhole(@TempDir Path folder) throws Exception {
        LemeClient client = connect(closer.add(new TestStore(folder)).endpoint());
        var key = ByteString.copyFromUtf8("k");
        var batch =
                TxnsRequest.newBuilder()
                        .addTxns(
                                BatchedTxn.newBuilder()
                                        .setTxn(
                                                TxnRequest.newBuilder()
                                                        .addSuccess(Operations.put(key, key, 0))))
                        .addTxns(
                                BatchedTxn.newBuilder()
                                        .setTxn(
                                                TxnRequest.newBuilder()
                                                        .addFailure(Operations.get(key))));

        assertThatThrownBy(() ->
                        Await.answer(
                                ((GrpcKv) client.kv())
                                        .calls()
                                        .write(BatchGrpc.getTxnsMethod(), batch.build())))
                .hasMessageContaining("return no keys");
        assertThat(client.kv().get(utf8("k")).kvs()).isEmpty();
    }

    /// Every second write names a lease that does not exist.
    private static void writeAll(LemeClient client) {
        var batch = TxnsRequest.newBuilder();
        for (int i = 0; i < WRITES; i++) {
            var key = ByteString.copyFromUtf8("k" + i);
            BatchedTxn.Builder txn = batch.addTxnsBuilder();
            txn.getTxnBuilder().addSuccess(Operations.put(key, key, i % 2));
            txn.getAuthorBuilder().setUser(key.toStringUtf8());
        }
        List<TxnOutcome> outcomes =
                Await.answer(
                        ((GrpcKv) client.kv())
                                .calls()
                                .write(
                                        BatchGrpc.getTxnsMethod(),
                                        batch.build(),
                                        TxnsResponse::getOutcomesList));
        Set<Long> revisions = new HashSet<>();
        for (int i = 0; i < WRITES; i += 2) {
            long revision = outcomes.get(i).getResponse().getHeader().getRevision();
            assertThat(revisions.add(revision)).isTrue();
            assertThat(client.kv().get(utf8("k" + i)).first().orElseThrow().modRevision())
                    .isEqualTo(revision);
            assertThat(outcomes.get(i + 1).getMessage()).contains("lease not found");
        }
    }

    private LemeClient connect(String endpoint) {
        return closer.add(LemeClient.builder().endpoints(endpoint).build());
    }
}
