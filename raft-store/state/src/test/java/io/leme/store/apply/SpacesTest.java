package io.leme.store.apply;

import static io.leme.store.apply.StateUnderTest.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Command;
import io.leme.store.command.Compact;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.ExpireLease;
import io.leme.store.command.Fence;
import io.leme.store.command.FollowChange;
import io.leme.store.command.FollowState;
import io.leme.store.command.GrantLease;
import io.leme.store.command.KeyVersion;
import io.leme.store.command.LimitedSpace;
import io.leme.store.command.MetaChange.RaiseFormat;
import io.leme.store.command.Put;
import io.leme.store.command.Range;
import io.leme.store.command.Result;
import io.leme.store.command.RevokeLease;
import io.leme.store.command.SpaceAmounts;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnCompare;
import io.leme.store.command.TxnOperation;
import io.leme.store.command.WrappedCommand.InSpace;
import io.leme.store.command.WrappedCommand.WithLease;
import io.leme.store.error.StoreError;
import io.leme.store.lease.Lease;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.range.SpaceCount;
import io.leme.store.storage.Backend;
import io.leme.store.storage.StateFormat;
import io.leme.store.storage.Table;
import io.leme.store.storage.files.StateDirectory;
import io.leme.store.storage.rocksdb.RocksBackend;
import io.leme.store.storage.space.UnflushedRows;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SpacesTest {
    private static final long NO_LIMIT = Long.MAX_VALUE;

    /// The first holds the second among its keys.
    private static final List<String> PREFIXES = List.of("a/", "a/k/b/", "c");

    @TempDir private Path root;
    @AutoClose private StateUnderTest state;

    @BeforeEach
    void open() {
        state = new StateUnderTest(root.resolve("state"), BackendKind.HEAP.factory());
        state.apply(new RaiseFormat(StateFormat.SPACES, List.of()));
    }

    @Test
    void theFirstCommandOfASpaceCountsWhatItHolds() {
        state.apply(
                put("a/k/old", "12345"),
                put("a/l/1", "60"),
                put("a/owner", "x"),
                put("b/k/x", "x"));
        assertThat(storedRows()).isEmpty();

        state.apply(put("a/k/b", "1"), limited(NO_LIMIT, NO_LIMIT, NO_LIMIT, put("a/k/c", "")));

        assertThat(count("a/")).isEqualTo(new SpaceCount(new SpaceAmounts(3, 11, 1), 8));
        // Released states hold these very bytes.
        assertThat(storedRows()).isEqualTo(Map.of("spaces/a/", "030b0108"));
    }

    @Test
    void anEntryCountsABoundedNumberOfEarlierKeysAndLimitsAreExactAfterTheLast() {
        state.close();
        Path directory = root.resolve("restarted");
        state = new StateUnderTest(directory, BackendKind.MEMTABLE.factory());
        state.apply(new RaiseFormat(StateFormat.SPACES, List.of()), put("a/l/1", ""));
        state.apply(
                IntStream.range(1000, 3500)
                        .mapToObj(i -> put("a/k/" + i, ""))
                        .toArray(Command[]::new));
        Command refused = limited(0, NO_LIMIT, NO_LIMIT, put("a/k/new", ""));

        assertThat(state.apply(refused, refused))
                .containsOnly(exceeded("keys: requested 1, used 1024, limited to 0"));
        assertThat(storedRows()).containsEntry("spaces/a/", "8008802000" + "04612f6b2f32303234");
        assertThat(count("a/").used()).isEqualTo(new SpaceAmounts(2500, 10_000, 1));

        // Two of these keys have been counted, and two have not.
        state.apply(delete("a/k/2023"), delete("a/k/2024"), put("a/k/1", "x"), put("a/k/9", "x"));
        state.reopen(directory);

        assertThat(state.apply(refused))
                .containsExactly(exceeded("keys: requested 1, used 2048, limited to 0"));
        assertThat(state.apply(refused))
                .containsExactly(exceeded("keys: requested 1, used 2500, limited to 0"));
        assertThat(count("a/")).isEqualTo(scan("a/", keys()));
    }

    @Test
    void spacesBeyondThoseInMemoryHaveRowsToo() {
        for (int first = 0; first < 66_000; first += 6000) {
            state.apply(
                    IntStream.range(first, first + 6000)
                            .mapToObj(i -> unlimited(i + "/", txn()))
                            .toArray(Command[]::new));
        }

        state.apply(unlimited("a/", put("a/k/a", "")));
        state.apply(put("a/k/b", "1"));

        assertThat(storedRows()).containsEntry("spaces/a/", "02030002");
        assertThat(state.apply(limited(2, 9, 0, put("a/k/c", ""))))
                .containsExactly(exceeded("keys: requested 1, used 2, limited to 2"));
        state.apply(new Compact(2));
        assertThat(storedRows()).containsOnlyKeys("spaces/a/");
    }

    @Test
    void aRefusalNamesTheAmountAndChangesNothing() {
        state.apply(put("a/k/a", "123"), put("a/l/1", ""));

        assertThat(
                        state.apply(
                                limited(2, 9, 1, txn(put("a/k/b", ""), put("a/k/c", ""))),
                                limited(2, 9, 1, put("a/k/a", "123456789")),
                                limited(2, 9, 1, put("a/l/2", ""))))
                .containsExactly(
                        exceeded("keys: requested 2, used 1, limited to 2"),
                        exceeded("bytes: requested 6, used 4, limited to 9"),
                        exceeded("leases: requested 1, used 1, limited to 1"));
        assertThat(state.applier().revision()).isEqualTo(3);
    }

    @Test
    void aWriteThatAddsNothingPassesAboveTheLimits() {
        state.apply(put("a/k/a", "123"), put("a/k/b", "123"));
        var untaken = new Transaction(List.of(), List.of(), List.of(put("a/k/new", "")));

        assertThat(
                        state.apply(
                                limited(0, 0, 0, put("a/k/a", "321")),
                                limited(
                                        0,
                                        0,
                                        0,
                                        new Put(
                                                Bytes.utf8("a/k/a"),
                                                Bytes.EMPTY,
                                                0,
                                                false,
                                                true,
                                                false)),
                                limited(0, 0, 0, txn(put("a/k/c", "12"), delete("a/k/b"))),
                                limited(0, 0, 0, untaken),
                                limited(0, 0, 0, put("a/owner", "x"))))
                .noneMatch(Result.Rejected.class::isInstance);
        assertThat(
                        state.apply(
                                limited(
                                        0,
                                        0,
                                        0,
                                        txn(
                                                put("a/k/d", ""),
                                                put("a/k/e", ""),
                                                delete("a/k/c"),
                                                delete("a/k/c")))))
                .containsExactly(exceeded("keys: requested 1, used 2, limited to 0"));
    }

    @Test
    void aLeaseIsGrantedWithItsKeyOrNotAtAll() {
        var unmet =
                new TxnCompare(
                        KeyInterval.single(Bytes.utf8("x")),
                        TxnCompare.Relation.EQUAL,
                        new TxnCompare.Operand.Version(1));
        var guarded = new Transaction(List.of(unmet), List.of(put("a/l/3", "", 3)), List.of());

        assertThat(
                        state.apply(
                                limited(
                                        0,
                                        0,
                                        1,
                                        new WithLease(
                                                new GrantLease(1, 60), txn(put("a/l/1", "", 1)))),
                                limited(
                                        0,
                                        0,
                                        1,
                                        new WithLease(
                                                new GrantLease(2, 60), txn(put("a/l/2", "", 2)))),
                                limited(0, 0, 9, new WithLease(new GrantLease(3, 60), guarded)),
                                limited(
                                        0,
                                        0,
                                        9,
                                        new WithLease(
                                                new GrantLease(1, 60), txn(put("a/l/4", "", 1))))))
                .containsExactly(
                        new Result.LeaseGranted(2, 1, 60),
                        exceeded("leases: requested 1, used 1, limited to 1"),
                        new Result.TxnDone(2, false, List.of()),
                        new Result.Rejected(StoreError.LEASE_EXISTS));
        assertThat(state.leases()).containsExactly(new Lease(1, 60));
        assertThat(state.applier().revision()).isEqualTo(2);
    }

    @Test
    void aCompactionDropsTheRowsOfEmptySpaces() {
        state.apply(
                unlimited("a/", put("a/k/a", "")), unlimited("c", put("ck/a", "")), delete("a/"));
        assertThat(storedRows()).containsOnlyKeys("spaces/a/", "spaces/c");

        state.apply(unlimited("d", put("x", "")), new Compact(2));

        assertThat(storedRows()).containsOnlyKeys("spaces/c");
    }

    @Test
    void aFormerSourceCountsTheEventsThatItFollowsAndForgetsAllForANewCopy() {
        state.apply(unlimited("a/", put("a/k/a", "")));
        var leader = new FollowCommands(state);
        state.apply(new SwitchAlarm(Fence.initial(-1).next().alarm(), true));
        var following =
                new FollowState(
                        FollowState.Phase.FOLLOWING,
                        FollowState.NONE.source(),
                        FollowCommands.SESSION,
                        0,
                        Fence.initial(0),
                        2,
                        "");
        leader.move(_ -> following);

        leader.part(FollowCommands.created("a/k/b", 3, 0));
        leader.events(
                FollowCommands.created("a/l/1", 3, 1),
                KeyVersion.deletion(Bytes.utf8("a/k/a"), 4, 0));
        assertThat(count("a/").used()).isEqualTo(new SpaceAmounts(1, 6, 1));

        leader.copy(
                new FollowChange.Stage(
                        0,
                        new FollowChange.SnapshotRows(
                                -1, List.of(FollowCommands.created("a/k/other", 9, 0)))));
        leader.copy(new FollowChange.Stage(1, new FollowChange.SnapshotEnd(9, -1, 0)));
        leader.move(FollowState::importing);
        leader.copy(new FollowChange.Unstage());
        leader.copy(new FollowChange.Unstage());
        assertThat(count("a/").used()).isEqualTo(new SpaceAmounts(1, 14, 0));
    }

    /// The first size is written in parts that a start undoes, the second in parts that it
    /// finishes.
    @ParameterizedTest
    @CsvSource({"8000, 4000", "132, 1048576"})
    @Tag("slow")
    void countsSurviveACrashInTheMiddleOfADeletion(int keys, int valueBytes) throws IOException {
        Path crashed = Files.createDirectory(root.resolve("crashed"));
        var flushesToCrash = new AtomicInteger(-1);
        state.close();
        state =
                new StateUnderTest(
                        root.resolve("rocks"),
                        directory -> {
                            Backend engine = RocksBackend.open(directory);
                            InvocationHandler crashing =
                                    (_, method, arguments) -> {
                                        Object result = method.invoke(engine, arguments);
                                        if (method.getName().equals("flush")
                                                && flushesToCrash.decrementAndGet() == 0) {
                                            engine.checkpoint(
                                                    new StateDirectory(crashed).current());
                                            state.applier().limitUnflushed(UnflushedRows.NO_LIMIT);
                                        }
                                        return result;
                                    };
                            return (Backend)
                                    Proxy.newProxyInstance(
                                            getClass().getClassLoader(),
                                            new Class<?>[] {Backend.class},
                                            crashing);
                        });
        state.apply(
                new RaiseFormat(StateFormat.SPACES, List.of()),
                unlimited("a/", put("a/k/kept", "")));
        for (int i = 0; i < keys; i++) {
            state.apply(put("a/k/large" + i, "x".repeat(valueBytes)));
            state.revisions().clear();
        }
        flushesToCrash.set(2);
        state.applier().limitUnflushed(1);

        state.apply(new DeleteRange(prefix("a/k/large"), false));

        assertThat(count("a/").used()).isEqualTo(new SpaceAmounts(1, 4, 0));
        assertThat(crashed).isNotEmptyDirectory();
        state.reopen(crashed);
        assertThat(count("a/").used()).isEqualTo(new SpaceAmounts(1, 4, 0));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void countsEqualAScanAndLimitsAreExactAfterRandomCommandsAndRestarts(long seed) {
        var random = new Random(seed);
        state.close();
        Path directory = root.resolve("random");
        state = new StateUnderTest(directory, BackendKind.MEMTABLE.factory());
        state.apply(new RaiseFormat(StateFormat.SPACES, List.of()));
        int refusals = 0;
        for (int step = 0; step < 600; step++) {
            if (random.nextInt(3) == 0) {
                refusals += checkLimits(random) ? 0 : 1;
            } else {
                state.apply(
                        Stream.generate(() -> command(random))
                                .limit(1 + random.nextInt(4))
                                .toArray(Command[]::new));
            }
            if (random.nextInt(150) == 0) {
                state.reopen(directory);
            }
            for (String prefix : PREFIXES) {
                SpaceCount expected = scan(prefix, keys());
                assertThat(count(prefix).used())
                        .as("%s at step %d", prefix, step)
                        .isEqualTo(expected.used());
                assertThat(count(prefix).largestBytes())
                        .isGreaterThanOrEqualTo(expected.largestBytes());
            }
        }
        assertThat(refusals).isPositive();
        assertThat(storedRows()).isNotEmpty();
    }

    /// @return whether the write fits
    private boolean checkLimits(Random random) {
        Map<String, Integer> keys = keys();
        SpaceAmounts before = scan("a/", keys).used();
        List<TxnOperation> operations = new ArrayList<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            String from = key(random);
            operations.add(delete(from));
            keys.keySet().removeIf(key -> key.startsWith(from));
        }
        for (String key : Stream.generate(() -> key(random)).limit(3).distinct().toList()) {
            int bytes = random.nextInt(9);
            operations.add(put(key, "v".repeat(bytes)));
            keys.put(key, bytes);
        }
        SpaceAmounts after = scan("a/", keys).used();
        long maxKeys = random.nextInt(12);
        long maxBytes = random.nextInt(80);
        long maxLeases = random.nextInt(4);
        boolean fits =
                after.keys() <= Math.max(maxKeys, before.keys())
                        && after.bytes() <= Math.max(maxBytes, before.bytes())
                        && after.leases() <= Math.max(maxLeases, before.leases());

        Result result =
                state.apply(
                                limited(
                                        maxKeys,
                                        maxBytes,
                                        maxLeases,
                                        txn(operations.toArray(TxnOperation[]::new))))
                        .getFirst();

        assertThat(result)
                .as("%s", operations)
                .isInstanceOf(fits ? Result.TxnDone.class : Result.Rejected.class);
        return fits;
    }

    private Command command(Random random) {
        long lease = 1L + random.nextInt(3);
        String prefix = PREFIXES.get(random.nextInt(PREFIXES.size()));
        var put =
                put(
                        key(random),
                        "v".repeat(random.nextInt(10) == 0 ? 5000 : random.nextInt(9)),
                        random.nextBoolean() ? 0 : lease);
        return switch (random.nextInt(16)) {
            case 0, 1 -> new GrantLease(lease, 60);
            case 2 -> new RevokeLease(lease);
            case 3 -> new ExpireLease(lease, 1);
            case 4 -> new Compact(state.applier().revision());
            case 5 -> delete(random.nextInt(4) == 0 ? prefix : key(random));
            case 6 -> txn(put, txn(delete(key(random))));
            case 7 -> new Put(put.key(), Bytes.EMPTY, 0, false, true, false);
            case 8 ->
                    unlimited(
                            prefix,
                            new WithLease(
                                    new GrantLease(lease, 60), txn(put(key(random), "", lease))));
            case 9, 10 -> unlimited(prefix, put);
            default -> put;
        };
    }

    private static String key(Random random) {
        return PREFIXES.get(random.nextInt(PREFIXES.size()))
                + List.of("k/", "k/", "l/", "k", "o/").get(random.nextInt(5))
                + List.of("", "1", "12", "2").get(random.nextInt(4));
    }

    /// The sizes of the values, by key.
    private Map<String, Integer> keys() {
        Map<String, Integer> keys = new HashMap<>();
        state.range(Range.of(KeyInterval.EVERYTHING))
                .kvs()
                .forEach(kv -> keys.put(kv.key().toUtf8(), kv.value().length()));
        return keys;
    }

    private static SpaceCount scan(String prefix, Map<String, Integer> keys) {
        LongSummaryStatistics sizes =
                keys.entrySet().stream()
                        .filter(each -> each.getKey().startsWith(prefix + "k/"))
                        .mapToLong(each ->
                                each.getKey().length() - prefix.length() - 2L + each.getValue())
                        .summaryStatistics();
        long leases = keys.keySet().stream().filter(key -> key.startsWith(prefix + "l/")).count();
        return new SpaceCount(
                new SpaceAmounts(sizes.getCount(), sizes.getSum(), leases), sizes.getMax());
    }

    private SpaceCount count(String prefix) {
        try (ReadView view = state.applier().open()) {
            return SpaceCount.of(Bytes.utf8(prefix), view.rows());
        }
    }

    private Map<String, String> storedRows() {
        Map<String, String> rows = new HashMap<>();
        state.rows(Table.META)
                .forEach((key, row) ->
                        rows.put(key.toUtf8(), HexFormat.of().formatHex(row.toArray())));
        rows.keySet().removeIf(key -> !key.startsWith("spaces/"));
        return rows;
    }

    private static Command limited(long keys, long bytes, long leases, Command write) {
        return new InSpace(
                new LimitedSpace(Bytes.utf8("a/"), new SpaceAmounts(keys, bytes, leases)), write);
    }

    private static Command unlimited(String prefix, Command write) {
        return new InSpace(
                new LimitedSpace(
                        Bytes.utf8(prefix), new SpaceAmounts(NO_LIMIT, NO_LIMIT, NO_LIMIT)),
                write);
    }

    private static Transaction txn(TxnOperation... operations) {
        return new Transaction(List.of(), List.of(operations), List.of());
    }

    private static DeleteRange delete(String prefix) {
        return new DeleteRange(prefix(prefix), false);
    }

    private static KeyInterval prefix(String prefix) {
        return KeyInterval.ofPrefix(Bytes.utf8(prefix));
    }

    private static Result exceeded(String facts) {
        return new Result.Rejected(StoreError.SPACE_EXCEEDED, ": " + facts);
    }
}
