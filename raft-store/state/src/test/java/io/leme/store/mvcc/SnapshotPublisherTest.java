package io.leme.store.mvcc;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.apply.StateUnderTest;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Range;
import io.leme.store.command.Transaction;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.compaction.CompactionSweepTest;
import io.leme.store.mvcc.range.KeyCounter;
import io.leme.store.mvcc.revision.KeySink;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.storage.CancellableReader;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.HeapBackend;
import io.leme.store.storage.NotInMemoryException;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Snapshot;
import io.leme.store.storage.Table;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SnapshotPublisherTest {
    @TempDir private Path root;

    @Test
    void readersWaitWhileTheStateIsReplaced() throws Exception {
        var publisher = new SnapshotPublisher();
        try (var backend = HeapBackend.open(root)) {
            publisher.publish(backend.snapshot(), StatePosition.FRESH, KeyCounter.of(backend));
            publisher.withdraw();
            CompletableFuture<Long> reading =
                    CompletableFuture.supplyAsync(() -> {
                        try (ReadView view = publisher.open()) {
                            return view.stateHash().appliedIndex();
                        }
                    });
            assertThatThrownBy(() -> reading.get(50, MILLISECONDS))
                    .isInstanceOf(TimeoutException.class);

            publisher.publish(
                    backend.snapshot(), StatePosition.FRESH.at(7, 1), KeyCounter.of(backend));

            assertThat(reading.get(2, MINUTES)).isEqualTo(7);
            publisher.close();
        }
    }

    @Test
    void aReaderMayGoOnWithAnInstantThatIsNoLongerTheLatest() {
        var publisher = new SnapshotPublisher();
        try (var backend = HeapBackend.open(root)) {
            publisher.publish(backend.snapshot(), StatePosition.FRESH, KeyCounter.of(backend));
            ReadView old = publisher.open();

            publisher.publish(
                    backend.snapshot(), StatePosition.FRESH.at(7, 1), KeyCounter.of(backend));

            assertThat(old.stateHash().appliedIndex()).isEqualTo(-1);
            assertThat(old.leaseKeys(1)).isEmpty();
            old.close();
            old.close();
            publisher.close();
        }
    }

    @Test
    void aWalkOverAllKeysEndsWhenTheStateIsWithdrawn() {
        var publisher = new SnapshotPublisher();
        List<Bytes> given = new ArrayList<>();
        KeySink sink =
                (key, value, create, mod, version, lease) -> {
                    given.add(key);
                    publisher.withdraw();
                };
        try (var backend = HeapBackend.open(root)) {
            CompactionSweepTest.change(backend, keys -> keys.put(StateUnderTest.put("a", "1")));
            CompactionSweepTest.change(backend, keys -> keys.put(StateUnderTest.put("b", "1")));
            StatePosition position = CompactionSweepTest.position(backend);
            publisher.publish(backend.snapshot(), position, KeyCounter.of(backend));
            ReadView old = publisher.open();
            publisher.publish(backend.snapshot(), position, KeyCounter.of(backend));

            assertThatThrownBy(() -> old.range(Range.of(KeyInterval.EVERYTHING), sink))
                    .isInstanceOf(StoreErrorException.class)
                    .hasMessage(StoreError.STOPPED.text());

            assertThat(given).containsExactly(Bytes.utf8("a"));
            assertThat(old.value(Bytes.utf8("b"))).hasValue(Bytes.utf8("1"));
            old.close();
        }
    }

    @Test
    void aTransactionOnAnEventLoopReadsOnlyWhatIsInMemory() {
        var publisher = new SnapshotPublisher();
        var get =
                new Transaction(
                        List.of(),
                        List.of(Range.of(KeyInterval.single(Bytes.utf8("a")))),
                        List.of());
        try (var backend = HeapBackend.open(root)) {
            publisher.publish(
                    new OnDisk(backend.snapshot()), StatePosition.FRESH, KeyCounter.of(backend));

            try (ReadView view = publisher.open()) {
                assertThat(view.readOnly(get).succeeded()).isTrue();
                assertThatThrownBy(() -> view.inMemory().readOnly(get))
                        .isInstanceOf(NotInMemoryException.class);
            } finally {
                publisher.close();
            }
        }
    }

    private record OnDisk(Snapshot rows) implements Snapshot {
        @Override
        public Bytes get(Table table, Bytes key) {
            return rows.get(table, key);
        }

        @Override
        public Cursor cursor(Table table, Bytes from, Bytes until) {
            return rows.cursor(table, from, until);
        }

        @Override
        public Reader inMemory() {
            return new CancellableReader(
                    rows,
                    () -> {
                        throw new NotInMemoryException();
                    });
        }

        @Override
        public void close() {
            rows.close();
        }
    }

    @Test
    void aStopEndsTheWait() {
        var publisher = new SnapshotPublisher();
        CompletableFuture<ReadView> reading = CompletableFuture.supplyAsync(publisher::open);

        publisher.close();

        assertThatThrownBy(reading::join)
                .hasCauseInstanceOf(StoreErrorException.class)
                .hasRootCauseMessage(StoreError.STOPPED.text());
    }
}
