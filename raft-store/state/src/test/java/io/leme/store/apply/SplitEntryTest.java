package io.leme.store.apply;

import static io.leme.store.apply.StateUnderTest.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.GrantLease;
import io.leme.store.command.MetaChange.RaiseFormat;
import io.leme.store.command.Result;
import io.leme.store.command.RevokeLease;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnOperation;
import io.leme.store.mvcc.revision.OmittedEvents;
import io.leme.store.mvcc.revision.RevisionEvents;
import io.leme.store.storage.Backend;
import io.leme.store.storage.StateFormat;
import io.leme.store.storage.Table;
import io.leme.store.storage.files.StateDirectory;
import io.leme.store.storage.rocksdb.RocksBackend;
import io.leme.store.storage.space.UnflushedRows;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An entry that deletes 2 × 10,000 keys, which is far below the limit of one command, and is
/// written in parts in a format that has no large deletions.
@Tag("slow")
final class SplitEntryTest {
    private static final int KEYS = 10_000;
    private static final long LEASE = 5;

    @TempDir private Path root;
    private Backend engine;
    @AutoClose private StateUnderTest state;
    private Runnable afterFlush = () -> {};

    @BeforeEach
    void open() {
        state = new StateUnderTest(root.resolve("state"), this::open);
        fill(state);
    }

    private Backend open(Path directory) {
        engine = RocksBackend.open(directory);
        return (Backend)
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {Backend.class},
                        (_, method, arguments) -> {
                            Object result = method.invoke(engine, arguments);
                            if (method.getName().equals("flush")) {
                                afterFlush.run();
                            }
                            return result;
                        });
    }

    /// The checksum is that of release 0.5, which writes the entry in one batch.
    @Test
    void rowsAndResultsAreThoseOfASingleBatch() {
        assertThat(checksumAfterEntry(state)).isEqualTo(3592992413L);
    }

    @Test
    void onlyTheEventsOfLargeRevisionsAreOmitted() {
        state.revisions().clear();
        var _ = applyEntry(state);

        assertThat(state.revisions().stream().map(each -> each.events().size()))
                .containsExactly(1, 0, 1, 0, 1);
        RevisionEvents revoked = state.revisions().get(3);
        OmittedEvents omitted = Objects.requireNonNull(revoked.omitted());
        assertThat(omitted.count()).isEqualTo(KEYS);
        assertThat(omitted.mayOverlap(KeyInterval.single(Bytes.utf8("z/9999")))).isTrue();
        assertThat(omitted.mayOverlap(prefix("a"))).isTrue();
        assertThat(omitted.mayOverlap(KeyInterval.EVERYTHING)).isTrue();
        assertThat(omitted.mayOverlap(prefix("k"))).isFalse();
    }

    @Test
    void readersSeeNoPartAndAStartUndoesThePartsAfterACrash() throws IOException {
        Path crashed = Files.createDirectory(root.resolve("crashed"));
        Path image = new StateDirectory(crashed).current();
        long before = checksum(state, "");
        List<Long> seen = new ArrayList<>();
        afterFlush =
                () -> {
                    seen.add(checksum(state, ""));
                    if (seen.size() == 2) {
                        engine.checkpoint(image);
                        state.applier().limitUnflushed(UnflushedRows.NO_LIMIT);
                    }
                };
        state.applier().limitUnflushed(1);
        var _ = applyEntry(state);
        long after = checksum(state, "");

        assertThat(seen).containsExactly(before, before);
        try (Backend torn = RocksBackend.open(image)) {
            assertThatThrownBy(() -> StateFormat.check(torn)).hasMessageContaining("in the middle");
        }
        try (var restarted = new StateUnderTest(crashed, RocksBackend::open)) {
            assertThat(checksum(restarted, "")).isEqualTo(before);
        }
        state.reopen(crashed);
        assertThat(checksum(state, "")).isEqualTo(after);
    }

    private static void fill(StateUnderTest state) {
        state.useStamps();
        state.applyAt(1_000, CommandAuthor.NONE, new GrantLease(LEASE, 60));
        for (int first = 0; first < KEYS; first += 1000) {
            List<TxnOperation> puts = new ArrayList<>();
            IntStream.range(first, first + 1000)
                    .forEach(i -> {
                        puts.add(put("k/" + i, "v".repeat(i % 500 == 0 ? 5000 : 10)));
                        puts.add(put((i % 2 == 0 ? "a/" : "z/") + i, "v", LEASE));
                    });
            state.applyAt(1_000, CommandAuthor.NONE, new Transaction(List.of(), puts, List.of()));
        }
    }

    private static List<Result> applyEntry(StateUnderTest state) {
        List<TxnOperation> operations =
                List.of(
                        put("k/1", "w"),
                        put("k/new", ""),
                        new DeleteRange(prefix("k/"), true),
                        put("last", ""));
        return state.applyAt(
                2_000,
                CommandAuthor.NONE.withStoreUser("ann"),
                put("k/2", "w"),
                new Transaction(List.of(), operations, List.of()),
                put("k/3", "again"),
                new RaiseFormat(StateFormat.TIME_LIMITS, List.of()),
                new RevokeLease(LEASE),
                put("a/0", "again"));
    }

    private static long checksumAfterEntry(StateUnderTest state) {
        return checksum(state, applyEntry(state).toString());
    }

    private static long checksum(StateUnderTest state, String results) {
        var sum = new CRC32();
        sum.update(Bytes.utf8(results).toBuffer());
        for (Table table : Table.values()) {
            state.rows(table)
                    .forEach((key, value) -> {
                        // Release 0.5 has no such row.
                        if (!key.equals(Bytes.utf8("lineage"))) {
                            sum.update(key.toBuffer());
                            sum.update(value.toBuffer());
                        }
                    });
        }
        return sum.getValue();
    }

    private static KeyInterval prefix(String prefix) {
        return KeyInterval.ofPrefix(Bytes.utf8(prefix));
    }
}
