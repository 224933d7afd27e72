package io.leme.store.apply;

import static io.leme.store.apply.StateUnderTest.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Compact;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.MemberChange;
import io.leme.store.command.MetaChange.RaiseFormat;
import io.leme.store.command.Put;
import io.leme.store.command.Result;
import io.leme.store.command.Transaction;
import io.leme.store.mvcc.ReadView;
import io.leme.store.storage.Table;
import io.leme.store.storage.UnknownFormatException;
import io.leme.store.storage.files.StateDirectory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/// How format 2 begins, and what it stores.
final class SecondFormatTest {
    private static final String LARGE = "x".repeat(4_096);
    private static final String LARGE_HEX = "78".repeat(4_096);
    private static final String OTHER = "y".repeat(5_000);
    private static final RaiseFormat RAISE = new RaiseFormat(2, List.of(1L));

    @TempDir private Path root;

    /// Released states hold these very bytes.
    @Test
    void theRowsOfBothFormatsAreFrozen() {
        try (var state = open(BackendKind.HEAP)) {
            state.apply(put("a", LARGE), put("b", LARGE));
            state.apply(RAISE, put("b", LARGE), put("b", LARGE), put("c", "s"));

            assertThat(hex(state, Table.LIVE))
                    .containsExactly(
                            "61=0200020100" + LARGE_HEX, "62=0005000303008020", "63=060006010073");
            assertThat(hex(state, Table.REVISIONS))
                    .containsExactly(
                            event(2) + "=000161020100" + LARGE_HEX,
                            event(3) + "=000162030100" + LARGE_HEX,
                            event(4) + "=0201620302008020",
                            event(5) + "=0201620303008020",
                            event(6) + "=00016306010073");
            assertThat(hex(state, Table.PAST))
                    .containsExactly(
                            "6200000000000000000004=000300030100",
                            "6200000000000000000005=0204000302008020");
            assertThat(hex(state, Table.VALUES))
                    .containsExactly(event(4) + "=" + LARGE_HEX, event(5) + "=" + LARGE_HEX);
            assertThat(hex(state, Table.META))
                    .contains(
                            "666f726d6174=02", "72656c656173652f0000000000000005" + event(4) + "=");
        }
    }

    @Test
    void aLargePreviousValueIsInItsEventOnlyIfItIsNeeded() {
        try (var state = open(BackendKind.HEAP)) {
            state.apply(RAISE, put("a", LARGE), put("b", "small"));
            state.apply(put("a", OTHER));
            state.observer().needsPreviousValues = false;
            var withPrevious = new Put(Bytes.utf8("a"), Bytes.utf8(LARGE), 0, true, false, false);
            var done = (Result.PutDone) state.apply(withPrevious, put("b", LARGE)).getFirst();

            assertThat(done.previous().orElseThrow().value()).isEqualTo(Bytes.utf8(OTHER));
            assertThat(state.revisions().subList(2, 5))
                    .map(each ->
                            each.lacksPrevious()
                                    + " "
                                    + each.events().getFirst().previous().isPresent())
                    .containsExactly("false true", "true false", "false true");
        }
    }

    @Test
    void theCommandIsVoidIfAMemberWasNotAsked() {
        try (var state = open(BackendKind.HEAP)) {
            state.apply(new MemberChange.Add(1, List.of("http://a:1"), false));
            state.apply(
                    new MemberChange.Add(2, List.of("http://b:1"), true), RAISE, put("a", LARGE));

            assertThat(state.applier().format()).isOne();
            assertThat(state.rows(Table.VALUES)).isEmpty();

            state.apply(new RaiseFormat(2, List.of(1L, 2L)), new RaiseFormat(1, List.of(1L, 2L)));

            assertThat(state.applier().format()).isEqualTo(2);
        }
    }

    @Test
    void aMemberStopsAtAFormatThatItDoesNotKnow() {
        try (var state = open(BackendKind.HEAP)) {
            assertThatThrownBy(() -> state.apply(new RaiseFormat(9, List.of())))
                    .isInstanceOf(UnknownFormatException.class);
        }
    }

    @Test
    void aValueThatWasDeletedInItsOwnRevisionStaysAsLongAsItsEvent() {
        try (var state = open(BackendKind.HEAP)) {
            var toTheEnd = new DeleteRange(KeyInterval.EVERYTHING, false);
            state.apply(
                    RAISE,
                    new Transaction(List.of(), List.of(put("a", LARGE), toTheEnd), List.of()));
            compact(state, 2);

            try (ReadView view = state.applier().open()) {
                var events = view.history(_ -> true, 2, 2, 1, true).revisions().getFirst().events();
                assertThat(events.getFirst().kv().value()).isEqualTo(Bytes.utf8(LARGE));
            }
            state.apply(put("b", "small"));
            compact(state, 3);
            assertThat(state.rows(Table.VALUES)).isEmpty();
        }
    }

    /// A release of format 1 opens a database only if it knows all of its column families.
    @Test
    void theTableOfValuesExistsOnlyInFormatTwoAndTravelsInCheckpoints() throws RocksDBException {
        Path before = root.resolve("before");
        Path after = root.resolve("after");
        try (var ahead = open(BackendKind.ROCKSDB);
                var behind =
                        new StateUnderTest(root.resolve("behind"), BackendKind.ROCKSDB.factory())) {
            ahead.apply(put("a", LARGE));
            ahead.applier().checkpoint(before);
            ahead.apply(RAISE, put("a", OTHER));
            ahead.applier().checkpoint(after);
            behind.applier().receive(after);
            behind.applier().replace();
            behind.applier().defragment();

            assertThat(families(before))
                    .containsExactly(
                            "default", "meta", "live", "revs", "past", "leases", "lease_keys");
            assertThat(families(new StateDirectory(root.resolve("behind")).current()))
                    .endsWith("values_of_format_2");
            assertThat(behind.applier().format()).isEqualTo(2);
            assertThat(behind.get("a").kvs().getFirst().value()).isEqualTo(Bytes.utf8(OTHER));
            assertThat(behind.applier().stateHash()).isEqualTo(ahead.applier().stateHash());
        }
    }

    private StateUnderTest open(BackendKind kind) {
        return new StateUnderTest(root.resolve("state"), kind.factory());
    }

    private void compact(StateUnderTest state, long revision) {
        state.apply(new Compact(revision));
        state.applier().compactionCompleted().join();
        state.reopen(root.resolve("state"));
    }

    private static String event(long revision) {
        return "%016x%016x".formatted(revision, 0);
    }

    private static List<String> hex(StateUnderTest state, Table table) {
        HexFormat hex = HexFormat.of();
        List<String> rows = new ArrayList<>();
        state.rows(table)
                .forEach((key, row) ->
                        rows.add(
                                hex.formatHex(key.toArray()) + "=" + hex.formatHex(row.toArray())));
        return rows;
    }

    private static List<String> families(Path state) throws RocksDBException {
        try (var options = new Options()) {
            return RocksDB.listColumnFamilies(options, state.toString()).stream()
                    .map(name -> new String(name, StandardCharsets.UTF_8))
                    .toList();
        }
    }
}
