package io.leme.store.offline.etcd;

import static io.leme.store.apply.StateUnderTest.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.apply.Applier;
import io.leme.store.apply.BackendKind;
import io.leme.store.apply.StateRestore;
import io.leme.store.apply.StateUnderTest;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.AuthChange;
import io.leme.store.command.Command;
import io.leme.store.command.Compact;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.GrantLease;
import io.leme.store.command.MemberAlarm;
import io.leme.store.command.MetaChange.RaiseFormat;
import io.leme.store.command.RolePermission;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.mvcc.ReadView;
import io.leme.store.offline.SnapshotFile;
import io.leme.store.offline.bolt.BoltFile;
import io.leme.store.storage.Backend;
import io.leme.store.storage.BackendFactory;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A state that is written as etcd's database and read again is the same state.
class EtcdExportTest {
    private static final BackendFactory BACKENDS = BackendKind.HEAP.factory();

    @TempDir Path directory;
    @AutoClose private StateUnderTest state;

    @BeforeEach
    void open() {
        state = new StateUnderTest(directory.resolve("source"), BACKENDS);
    }

    @Test
    void anEmptyStateComesBack() throws IOException {
        comesBack();
    }

    @Test
    void randomHistoriesComeBack() throws IOException {
        var random = new Random(3);
        long[] leases = {0, 7, -7};
        state.apply(new GrantLease(7, 60), new GrantLease(-7, 3_600));
        for (int round = 0; round < 12; round++) {
            for (int i = 0; i < 25; i++) {
                String key = "key" + random.nextInt(20);
                state.apply(
                        random.nextInt(4) == 0
                                ? delete(key, key + "5")
                                : put(key, "v".repeat(random.nextInt(3) * 3_000), leases[i % 3]));
            }
            if (round % 2 == 1) {
                state.apply(new Compact(state.applier().revision() - random.nextInt(8)));
            }
            comesBack();
        }
    }

    @Test
    void compactedKeysAreSortedOnceAndNeighboursNeedNoLookups() throws IOException {
        // Two passes in descending order, so that the keys of one lie between those of the other.
        state.apply(
                IntStream.range(0, 400)
                        .mapToObj(i ->
                                put("key" + (999 - i % 200 * 2 - i / 200), (i + "v").repeat(500)))
                        .toArray(Command[]::new));
        state.apply(new Compact(state.applier().revision()));
        List<String> reads = new ArrayList<>();

        try (ReadView view = state.applier().open()) {
            Reader counted =
                    new Reader() {
                        @Override
                        public Bytes get(Table table, Bytes key) {
                            reads.add("get " + table);
                            return view.rows().get(table, key);
                        }

                        @Override
                        public Cursor cursor(Table table, Bytes from, Bytes until) {
                            reads.add((until == null ? "all " : "part ") + table);
                            return view.rows().cursor(table, from, until);
                        }
                    };
            EtcdExport.of(counted).writeTo(OutputStream.nullOutputStream());
        }

        assertThat(reads).containsOnlyOnce("all LIVE", "all PAST").doesNotContain("get LIVE");
        comesBack();
    }

    /// The numbers are the answers of etcd 3.7.
    @Test
    void theHashIsEtcdsAfterACompactedDeletionAndWithoutKeys() throws IOException {
        state.apply(put("a", "1"), put("b", "1"), put("a", "2"), delete("b", ""), new Compact(5));
        assertThat(hashKv(state.applier())).isEqualTo(1336054247L);
        assertThat(lastRevision(comesBack())).isEqualTo(5);

        state.apply(delete("a", ""));
        assertThat(hashKv(state.applier())).isEqualTo(3837938264L);

        state.apply(put("c", "1"));
        assertThat(hashKv(state.applier())).isEqualTo(290111914L);
    }

    @Test
    void aBumpedRevisionIsTheLastRow() throws IOException {
        state.apply(put("a", "1"));
        restore(new StateRestore(100, false));
        assertThat(lastRevision(comesBack())).isEqualTo(102);

        restore(new StateRestore(100, true));
        assertThat(lastRevision(comesBack())).isEqualTo(202);
    }

    @Test
    void theHashOfABumpedRevisionStaysAfterMoreWrites() throws IOException {
        restore(new StateRestore(100, false));
        long bumped = hashKv(state.applier());
        // A restored state has applied the first two entries.
        for (int i = 0; i < 4; i++) {
            state.apply(put("a", "1"));
        }

        try (ReadView view = state.applier().open()) {
            assertThat(view.revision()).isGreaterThan(101);
            assertThat(Integer.toUnsignedLong(view.hashKv(101))).isEqualTo(bumped);
        }
        comesBack();
    }

    @Test
    void separateValuesComeBack() throws IOException {
        state.apply(new RaiseFormat(2, List.of()));
        for (String key : List.of("a", "b", "a", "c", "b", "c")) {
            state.apply(put(key, key.repeat(5_000)));
        }
        state.apply(new Compact(4));

        comesBack();
    }

    @ParameterizedTest
    @CsvSource({"1, 5000, 1, 0", "4, 100, 1, 0", "4, 5000, 2, 2"})
    void largeValuesAreImportedOnceIfTheFormatIsAllowed(
            int allowed, int bytes, long format, int separate) throws IOException {
        for (String key : List.of("a", "b", "a", "c")) {
            state.apply(put(key, key.repeat(bytes)));
        }
        state.apply(delete("c", ""));
        Path root = directory.resolve("imported");
        new EtcdSnapshot(new SnapshotFile(comesBack()), false, BACKENDS)
                .upToFormat(allowed)
                .fill(root.resolve("current"));
        try (var imported = new StateUnderTest(root, BACKENDS)) {
            imported.apply(new Compact(imported.applier().revision()));
            imported.applier().compactionCompleted().join();
            assertThat(imported.applier().format()).isEqualTo(format);
        }

        int left = 0;
        try (Backend rows = BACKENDS.open(root.resolve("current"));
                Cursor values = rows.cursor(Table.VALUES, Bytes.EMPTY, null)) {
            while (values.next()) {
                left++;
            }
        }
        assertThat(left).as("values after the compaction").isEqualTo(separate);
    }

    @Test
    void usersRolesAndAlarmsComeBack() throws IOException {
        var everything = new RolePermission(RolePermission.Kind.READ, KeyInterval.EVERYTHING);
        var one =
                new RolePermission(RolePermission.Kind.WRITE, KeyInterval.single(Bytes.utf8("a")));
        state.apply(
                new AuthChange.AddUser("root", "a hash"),
                new AuthChange.GrantRole("root", "root"),
                // Java and etcd sort these two names differently.
                new AuthChange.AddUser("\uFF21", ""),
                new AuthChange.AddUser("\uD83D\uDE00", "another hash"),
                new AuthChange.AddRole("reader"),
                new AuthChange.GrantPermission("reader", everything),
                new AuthChange.GrantPermission("reader", one),
                new AuthChange.GrantRole("\uFF21", "reader"),
                new SwitchAlarm(new MemberAlarm(-1, MemberAlarm.Kind.NO_SPACE), true),
                new SwitchAlarm(new MemberAlarm(0, MemberAlarm.Kind.CORRUPT), true),
                new AuthChange.Enable());
        assertThat(state.applier().auth().enabled()).isTrue();
        assertThat(state.applier().alarms()).hasSize(2);

        comesBack();
    }

    /// @return the database
    private Path comesBack() throws IOException {
        Path root = Files.createTempDirectory(directory, "copy");
        Path file = root.resolve("db");
        Applier source = state.applier();
        try (ReadView view = source.open();
                OutputStream target = Files.newOutputStream(file)) {
            EtcdExport.of(view.rows()).writeTo(target);
        }
        new EtcdSnapshot(new SnapshotFile(file), false, BACKENDS).fill(root.resolve("current"));
        try (var restored = new StateUnderTest(root, BACKENDS)) {
            Applier copy = restored.applier();
            assertThat(copy.revision()).isEqualTo(source.revision());
            assertThat(copy.stateHash().hash()).isEqualTo(source.stateHash().hash());
            assertThat(hashKv(copy)).isEqualTo(hashKv(source));
            assertThat(copy.auth()).isEqualTo(source.auth());
            assertThat(copy.alarms()).isEqualTo(source.alarms());
        }
        return file;
    }

    private void restore(StateRestore restore) {
        Path root = directory.resolve("source");
        state.close();
        try (Backend backend = BACKENDS.open(root.resolve("current"))) {
            restore.run(backend);
        }
        state = new StateUnderTest(root, BACKENDS);
    }

    /// The revision as etcd's tools find it.
    private static long lastRevision(Path file) throws IOException {
        List<Long> revisions = new ArrayList<>();
        try (Arena arena = Arena.ofConfined()) {
            BoltFile.map(file, Files.size(file), arena)
                    .root()
                    .bucket("key")
                    .orElseThrow()
                    .forEach((key, value) -> revisions.add(RevisionKey.of(key).main()));
        }
        return revisions.getLast();
    }

    private static long hashKv(Applier state) {
        try (ReadView view = state.open()) {
            return Integer.toUnsignedLong(view.hashKv(view.revision()));
        }
    }

    private static DeleteRange delete(String from, String end) {
        return new DeleteRange(new KeyInterval(Bytes.utf8(from), Bytes.utf8(end)), false);
    }
}
