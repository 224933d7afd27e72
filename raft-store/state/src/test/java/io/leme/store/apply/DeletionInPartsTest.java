package io.leme.store.apply;

import static io.leme.store.apply.StateUnderTest.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.GrantLease;
import io.leme.store.command.MetaChange.RaiseFormat;
import io.leme.store.command.Range;
import io.leme.store.command.Range.RevisionBounds;
import io.leme.store.command.Range.SortOrder;
import io.leme.store.command.Range.SortTarget;
import io.leme.store.command.Result;
import io.leme.store.command.RevokeLease;
import io.leme.store.command.Transaction;
import io.leme.store.error.StoreError;
import io.leme.store.mvcc.ReadView;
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
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// 132 keys of 1 MB, all of one lease, in a state whose format lets one revision delete them.
@Tag("slow")
final class DeletionInPartsTest {
    private static final int KEYS = 132;
    private static final long LEASE = 5;
    private static final long REVISION = KEYS + 2;
    private static final KeyInterval ALL = KeyInterval.ofPrefix(Bytes.utf8("k"));

    @TempDir private Path root;
    private Backend engine;
    @AutoClose private StateUnderTest state;
    private Runnable afterFlush = () -> {};

    @BeforeEach
    void fill() {
        state = new StateUnderTest(root.resolve("state"), this::open);
        state.apply(new RaiseFormat(StateFormat.LARGE_DELETIONS, List.of()));
        state.applyAt(1_000, CommandAuthor.NONE, new GrantLease(LEASE, 60));
        String value = "x".repeat(1 << 20);
        for (int i = 0; i < KEYS; i++) {
            state.apply(put("k" + (100 + i), value, LEASE));
            state.revisions().clear();
        }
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

    @Test
    void aPrefixIsDeletedInOneRevisionUnlessItsValuesAreWanted() {
        assertThat(
                        state.apply(
                                new DeleteRange(ALL, true),
                                new DeleteRange(ALL, false),
                                put("a", "")))
                .containsExactly(
                        new Result.Rejected(StoreError.TOO_MUCH_AT_ONCE),
                        new Result.Deleted(REVISION, KEYS, List.of()),
                        new Result.Rejected(StoreError.TOO_MANY_REQUESTS));

        assertThat(count(0)).isZero();
        assertThat(count(REVISION - 1)).isEqualTo(KEYS);
        assertThat(changedKeys()).hasSize(KEYS).isSorted();
        assertThat(state.observer().calls).endsWith("changed", "applied");
    }

    @Test
    void aLeaseIsRevokedInOneRevision() {
        assertThat(state.apply(new RevokeLease(LEASE)))
                .containsExactly(new Result.LeaseRevoked(REVISION));

        assertThat(changedKeys()).hasSize(KEYS).isSorted();
        assertThat(state.leases()).isEmpty();
        assertThat(state.rows(Table.LEASE_KEYS)).isEmpty();
        assertThat(state.observer().calls).endsWith("changed", "revoked 5", "applied");
    }

    @Test
    void readersSeeNoPartOfATransactionAndAStartFinishesItAfterACrash() throws IOException {
        Path crashed = Files.createDirectory(root.resolve("crashed"));
        List<Long> seen = new ArrayList<>();
        afterFlush =
                () -> {
                    seen.add(count(0));
                    if (seen.size() == 5) {
                        engine.checkpoint(new StateDirectory(crashed).current());
                        state.applier().limitUnflushed(UnflushedRows.NO_LIMIT);
                    }
                };
        state.applier().limitUnflushed(1);
        var inner = new Transaction(List.of(), List.of(new DeleteRange(ALL, false)), List.of());
        var txn = new Transaction(List.of(), List.of(put("z", ""), inner, put("a", "")), List.of());

        List<Result> results = state.applyAt(2_000, CommandAuthor.NONE.withStoreUser("ann"), txn);

        var done = new Result.PutDone(REVISION, Optional.empty());
        var deleted =
                new Result.TxnDone(0, true, List.of(new Result.Deleted(REVISION, KEYS, List.of())));
        assertThat(results)
                .containsExactly(new Result.TxnDone(REVISION, true, List.of(done, deleted, done)));
        assertThat(seen).hasSize(5).containsOnly((long) KEYS);
        assertThat(changedKeys()).startsWith("z", "k100").endsWith("k231", "a");
        try (Backend image = RocksBackend.open(new StateDirectory(crashed).current())) {
            assertThat(
                            HexFormat.of()
                                    .formatHex(
                                            Objects.requireNonNull(
                                                            image.get(
                                                                    Table.META,
                                                                    Bytes.utf8("deletion")))
                                                    .toArray()))
                    .isEqualTo(
                            "020000000000000000000000000000000001010400030100017a"
                                    + "00000200016b016c010001610000000a03616e6e0000000000");
            assertThat(image.get(Table.META, Bytes.utf8("deletion.next")))
                    .isEqualTo(Bytes.wrap(new byte[] {1, 17}));
        }
        try (var restarted = new StateUnderTest(crashed, RocksBackend::open)) {
            for (Table table : List.of(Table.META, Table.LIVE, Table.REVISIONS, Table.PAST)) {
                assertThat(restarted.rows(table)).isEqualTo(state.rows(table));
            }
        }
    }

    private List<String> changedKeys() {
        try (ReadView view = state.applier().open()) {
            return view
                    .history(_ -> true, REVISION, REVISION, 1, false)
                    .revisions()
                    .getFirst()
                    .events()
                    .stream()
                    .map(event -> event.kv().key().toUtf8())
                    .toList();
        }
    }

    private long count(long revision) {
        return state.range(
                        new Range(
                                ALL,
                                0,
                                revision,
                                SortOrder.NONE,
                                SortTarget.KEY,
                                false,
                                true,
                                RevisionBounds.NONE))
                .count();
    }
}
