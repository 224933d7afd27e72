package io.leme.store.mvcc.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.fixtures.Eventually;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.base.ManualTicker;
import io.leme.store.command.CallerCommand;
import io.leme.store.command.Command;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Envelope;
import io.leme.store.command.Put;
import io.leme.store.command.Range;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnCompare;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Snapshot;
import io.leme.store.storage.StorageException;
import io.leme.store.storage.Table;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class ReadAheadTest {
    private static final StoredVersion ONE = new StoredVersion(7, 0, 5, 2, 0, Bytes.utf8("value"));

    private final LatestVersionCache latest = new LatestVersionCache(4 << 20);
    private final Disk disk = new Disk();
    private boolean withPrevious = true;

    @Test
    void aFastDiskIsReadByOneThread() {
        disk.latency = Duration.ofNanos(10_000);

        prepare(puts(200));

        assertThat(disk.readers).containsExactly(Thread.currentThread());
    }

    @Test
    void manyReadersShareTheWaitForADisk() {
        disk.readThatWaitsForHelp = 10;

        prepare(puts(200));

        assertThat(disk.asked).hasSize(200).doesNotHaveDuplicates();
        assertThat(disk.readers).hasSizeGreaterThan(1);
        assertThat(disk.closedUnderReaders).isFalse();
        for (int i = 0; i < 200; i++) {
            assertThat(latest.get(Bytes.utf8("key" + i), unread())).isEqualTo(ONE);
        }
    }

    @Test
    void separateValuesAreReadAheadAlsoIfTheirRowsAreCached() {
        Bytes key = Bytes.utf8("key1");
        disk.separate = Bytes.utf8("value");
        latest.put(key, Disk.REFERENCE);

        prepare(puts(2));

        assertThat(latest.get(key, unread()).value()).isEqualTo(disk.separate);
        latest.put(key, ONE.toRow());
        assertThat(latest.get(key, unread())).isEqualTo(ONE);
    }

    @Test
    void separateValuesThatNobodyWantsAreNotRead() {
        disk.separate = Bytes.utf8("value");
        withPrevious = false;

        prepare(puts(2));

        assertThat(disk.asked).map(Bytes::toString).containsExactlyInAnyOrder("key0", "key1");
    }

    @Test
    void everyKeyThatACommandNamesIsRead() {
        Bytes compared = Bytes.utf8("compared");
        var compare =
                new TxnCompare(
                        KeyInterval.single(compared),
                        TxnCompare.Relation.EQUAL,
                        new TxnCompare.Operand.ModRevision(3));
        var delete = new DeleteRange(KeyInterval.single(Bytes.utf8("deleted")), false);
        var all = new DeleteRange(new KeyInterval(Bytes.utf8("a"), Bytes.utf8("z")), false);
        var inner = new Transaction(List.of(), List.of(put("inner")), List.of());
        var txn =
                new Transaction(
                        List.of(compare), List.of(put("then"), inner), List.of(delete, all));
        Range get = Range.of(KeyInterval.single(Bytes.utf8("got")));
        var update = new Transaction(List.of(compare), List.of(put("compared")), List.of(get));

        prepare(List.of(put("alone"), new CallerCommand("me", 1, txn), update));

        assertThat(disk.asked)
                .map(Bytes::toString)
                .containsExactlyInAnyOrder("alone", "compared", "then", "inner", "deleted", "got");
    }

    @Test
    void aMissingKeyIsKnownToBeMissing() {
        prepare(List.of(put("none1"), put("none2")));

        assertThat(latest.get(Bytes.utf8("none1"), unread())).isNull();
        assertThat(latest.get(Bytes.utf8("none2"), unread())).isNull();
    }

    @Test
    void whatIsKnownIsNotReadAgain() {
        prepare(List.of(put("a"), put("b")));
        disk.asked.clear();

        prepare(List.of(put("a"), put("b"), put("none"), put("c")));

        assertThat(disk.asked).map(Bytes::toString).containsExactlyInAnyOrder("none", "c");
    }

    @Test
    void largeRowsAreReadAheadOnlyAsFarAsMemoryGoes() {
        disk.row = new StoredVersion(7, 0, 5, 2, 0, Bytes.wrap(new byte[1 << 20]));

        prepare(puts(200));

        assertThat(disk.asked).hasSizeBetween(8, 8 + disk.readers.size());
    }

    @Test
    void whoeverGetsNoHelpReadsAlone() {
        var ahead = new ReadAhead(latest, disk.ticker);
        ahead.close();

        ahead.load(
                List.of(
                        new Envelope(
                                1, 1, List.of(put("a"), put("b"), put("c"), put("d"), put("e")))),
                _ -> true,
                () -> disk);

        assertThat(disk.asked).hasSize(5);
    }

    @Test
    void aDiskThatFailsStopsTheMember() {
        disk.broken = true;

        assertThatThrownBy(() -> prepare(List.of(put("a"), put("b"), put("c"))))
                .isInstanceOf(StorageException.class)
                .hasRootCauseMessage("broken");
        assertThat(disk.closedUnderReaders).isFalse();
    }

    private void prepare(List<Command> commands) {
        try (var ahead = new ReadAhead(latest, disk.ticker)) {
            ahead.load(List.of(new Envelope(1, 1, commands)), _ -> withPrevious, () -> disk);
        }
    }

    private static List<Command> puts(int count) {
        return IntStream.range(0, count).<Command>mapToObj(i -> put("key" + i)).toList();
    }

    private static Put put(String key) {
        return new Put(Bytes.utf8(key), Bytes.utf8("next"), 0, false, false, false);
    }

    private static Reader unread() {
        var disk = new Disk();
        disk.broken = true;
        return disk;
    }

    /// Takes a millisecond for a row. Keys that begin with "none" do not exist.
    private static final class Disk implements Snapshot {
        /// A row of `live` for a separate value of five bytes.
        private static final Bytes REFERENCE = Bytes.wrap(new byte[] {0, 7, 0, 5, 2, 0, 5});

        private volatile @Nullable Bytes separate;
        private final ConcurrentLinkedQueue<Bytes> asked = new ConcurrentLinkedQueue<>();
        private final Set<Thread> readers = ConcurrentHashMap.newKeySet();
        private final AtomicInteger reading = new AtomicInteger();
        private final ManualTicker ticker = new ManualTicker();
        private volatile Duration latency = Duration.ofMillis(1);
        private volatile int readThatWaitsForHelp;
        private volatile StoredVersion row = ONE;
        private volatile boolean broken;
        private volatile boolean closedUnderReaders;

        @Override
        public @Nullable Bytes get(Table table, Bytes key) {
            reading.incrementAndGet();
            try {
                asked.add(key);
                readers.add(Thread.currentThread());
                ticker.advance(latency);
                if (asked.size() == readThatWaitsForHelp) {
                    Eventually.eventually(() -> readers.size() > 1);
                }
                if (broken) {
                    throw new IllegalStateException("broken");
                }
                if (separate != null) {
                    return table == Table.VALUES ? separate : REFERENCE;
                }
                return key.toString().startsWith("none") ? null : row.toRow();
            } finally {
                reading.decrementAndGet();
            }
        }

        @Override
        public void close() {
            closedUnderReaders |= reading.get() > 0;
        }

        @Override
        public Cursor cursor(Table table, Bytes from, @Nullable Bytes until) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Reader inMemory() {
            throw new UnsupportedOperationException();
        }
    }
}
