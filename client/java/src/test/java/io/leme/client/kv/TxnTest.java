package io.leme.client.kv;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class TxnTest {
    private static final ByteSequence A = ByteSequence.utf8("a");
    private static final ByteSequence B = ByteSequence.utf8("b");

    @Test
    void eachCallAddsToTheEarlierOnes() {
        Txn txn =
                Txn.when(Compare.present(A))
                        .and(Compare.absent(B))
                        .then(Operation.delete(A))
                        .otherwise(Operation.get(A))
                        .then(Operation.put(B, B))
                        .otherwise(Operation.get(B));

        assertThat(txn)
                .isEqualTo(
                        new Txn(
                                List.of(Compare.present(A), Compare.absent(B)),
                                List.of(Operation.delete(A), Operation.put(B, B)),
                                List.of(Operation.get(A), Operation.get(B))));
    }
}
