package io.leme.store.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.auth.AuthState;
import io.leme.store.auth.CallerIdentity;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.base.ManualTicker;
import io.leme.store.command.Range;
import io.leme.store.command.Range.RevisionBounds;
import io.leme.store.command.Range.SortOrder;
import io.leme.store.command.Range.SortTarget;
import io.leme.store.mvcc.SnapshotPublisher;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyValueOperationsTest {
    enum Keys {
        ONE,
        FEW,
        MANY
    }

    @ParameterizedTest
    @CsvSource({
        "MANY, MOD, ASCEND, 0, SORTS",
        "MANY, VERSION, NONE, 0, SORTS",
        "MANY, KEY, DESCEND, 0, SORTS",
        "MANY, CREATE, ASCEND, 101, SORTS",
        "MANY, VALUE, ASCEND, 1, SORTS",
        "FEW, VALUE, ASCEND, 1, SORTS",
        "MANY, CREATE, ASCEND, 100, SCANS",
        "MANY, KEY, ASCEND, 0, SCANS",
        "MANY, KEY, DESCEND, 100, RANGES",
        "FEW, MOD, DESCEND, 0, RANGES",
        "ONE, VALUE, ASCEND, 0, LOOKUPS"
    })
    void onlyLargeSortsAndSortsByValueWaitInTheLaneOfSorts(
            Keys keys, SortTarget target, SortOrder order, int limit, ReadLane expected) {
        List<ReadLane> queued = new ArrayList<>();
        var publisher = new SnapshotPublisher();
        var operations =
                new KeyValueOperations(
                        _ -> new CompletableFuture<>(),
                        new OpenGate(),
                        publisher,
                        publisher::hold,
                        CompletableFuture::new,
                        (lane, _) -> _ -> queued.add(lane),
                        _ -> keys != Keys.MANY,
                        new ManualTicker());
        Bytes key = Bytes.utf8("key");
        KeyInterval interval =
                keys == Keys.ONE ? KeyInterval.single(key) : KeyInterval.ofPrefix(key);
        var range = new Range(interval, limit, 0, order, target, false, false, RevisionBounds.NONE);
        var caller = new Caller(() -> AuthState.FRESH, CallerIdentity.ANONYMOUS);

        assertThat(operations.range(range, false, caller)).isNotDone();

        assertThat(queued).containsExactly(expected);
    }
}
