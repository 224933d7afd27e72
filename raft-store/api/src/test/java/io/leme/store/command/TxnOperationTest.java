package io.leme.store.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import java.util.List;
import org.junit.jupiter.api.Test;

class TxnOperationTest {
    private static final Range GET = Range.of(KeyInterval.single(Bytes.utf8("a")));

    @Test
    void oneGuardAroundFewKeysLeavesThemFew() {
        assertThat(of(of(GET, GET)).hasFewKeys()).isTrue();

        assertThat(
                        List.of(
                                of(of(of(GET))),
                                of(of(GET), GET),
                                of(of(Range.of(KeyInterval.EVERYTHING)))))
                .noneMatch(Transaction::hasFewKeys);
    }

    private static Transaction of(TxnOperation... operations) {
        return new Transaction(List.of(), List.of(operations), List.of());
    }
}
