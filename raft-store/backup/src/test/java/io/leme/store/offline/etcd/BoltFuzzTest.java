package io.leme.store.offline.etcd;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.leme.fixtures.fuzz.FuzzInputs;
import io.leme.fixtures.fuzz.FuzzTarget;
import io.leme.store.apply.BackendKind;
import io.leme.store.apply.StateUnderTest;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.AuthChange;
import io.leme.store.command.Compact;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.GrantLease;
import io.leme.store.command.MemberAlarm;
import io.leme.store.command.Range;
import io.leme.store.command.RolePermission;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.hash.KeyBucketRow;
import io.leme.store.offline.BadSnapshotException;
import io.leme.store.offline.SnapshotFile;
import io.leme.store.offline.bolt.BoltWriter;
import io.leme.store.offline.bolt.BoltWriter.Row;
import io.leme.store.storage.BackendFactory;
import io.leme.store.storage.files.ScratchDirectory;
import io.leme.wire.kv.KeyValue;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// A database of etcd is imported as a state that can be opened and read, or it is refused.
class BoltFuzzTest implements FuzzTarget {
    private static final BackendFactory BACKENDS = BackendKind.HEAP.factory();
    private static final int PAGE_BYTES = 4096;
    private static final int BRANCH = 1;

    private final ScratchDirectory scratch = new ScratchDirectory();

    /// The large values make branch pages and overflow pages.
    @Override
    public List<byte[]> seeds() throws IOException {
        var file = new ByteArrayOutputStream();
        try (var state = new StateUnderTest(scratch.emptied(), BACKENDS)) {
            state.apply(
                    new GrantLease(7, 60),
                    StateUnderTest.put("a", "1", 7),
                    StateUnderTest.put("b", "\0".repeat(5000)),
                    StateUnderTest.put("a", "\0".repeat(3000)),
                    new DeleteRange(KeyInterval.single(Bytes.utf8("b")), false),
                    StateUnderTest.put("c", "\0".repeat(3000), 7),
                    new Compact(3),
                    new AuthChange.AddUser("user", "hash"),
                    new AuthChange.AddRole("role"),
                    new AuthChange.GrantPermission(
                            "role",
                            new RolePermission(RolePermission.Kind.READ, KeyInterval.EVERYTHING)),
                    new AuthChange.GrantRole("user", "role"),
                    new SwitchAlarm(new MemberAlarm(1, MemberAlarm.Kind.NO_SPACE), true));
            try (ReadView view = state.applier().open()) {
                EtcdExport.of(view.rows()).writeTo(file);
            }
        }
        return List.of(FuzzInputs.packZeros(file.toByteArray()));
    }

    @Override
    public boolean accepts(byte[] input) throws IOException {
        Path root = scratch.emptied();
        try {
            importInto(root, FuzzInputs.unpackZeros(input));
        } catch (BadSnapshotException refused) {
            return false;
        }
        try (var state = new StateUnderTest(root, BACKENDS);
                ReadView view = state.applier().open()) {
            var _ = view.range(Range.of(KeyInterval.EVERYTHING));
            var _ = view.hashKv(view.revision());
        }
        return true;
    }

    /// Two bytes of the input may stand for 288 zeros.
    @Override
    public long maxAllocatedBytes(int inputBytes) {
        return (2 << 20) + 3000L * inputBytes;
    }

    @Override
    public int inputsPerRound() {
        return 200;
    }

    /// Unchecked, each further level of such pages would multiply the time.
    @Test
    void aPageThatIsReachedOnManyWaysIsRefused() throws IOException {
        ByteBuffer file = databaseWithKeyPages();
        int branch = branchPage(file);
        int leaf = PAGE_BYTES * (int) file.getLong(branch + 24);
        file.putShort(branch + 10, (short) 250)
                .putShort(leaf + 8, (short) BRANCH)
                .putShort(leaf + 10, (short) 250);
        int empty = PAGE_BYTES * (int) file.getLong(branch + 40);
        file.putShort(empty + 10, (short) 0);
        for (int i = 0; i < 250; i++) {
            file.putLong(branch + 24 + 16 * i, leaf / PAGE_BYTES)
                    .putLong(leaf + 24 + 16 * i, empty / PAGE_BYTES);
        }

        assertRefused(file, "its pages or rows overlap");
    }

    @Test
    void revisionsOutOfOrderAreRefused() throws IOException {
        ByteBuffer file = databaseWithKeyPages();
        int branch = branchPage(file);
        long first = file.getLong(branch + 24);
        file.putLong(branch + 24, file.getLong(branch + 40)).putLong(branch + 40, first);

        assertRefused(file, "its keys are not in order");
    }

    @Test
    void aPageNumberBeyondAllOffsetsIsRefused() throws IOException {
        ByteBuffer file = databaseWithKeyPages();

        assertRefused(file.putLong(branchPage(file) + 24, Long.MAX_VALUE), "out of bounds");
    }

    @Test
    void aRowThatIsTooShortIsRefused() throws IOException {
        Row lease = Row.of(Bytes.utf8("id"), Bytes.EMPTY);

        assertRefused(database(EtcdDatabase.LEASES, lease), "a row can't be read");
    }

    /// Imported, it would be a row that the store can't read.
    @Test
    void aKeyWithoutItsRevisionIsRefused() throws IOException {
        byte[] key =
                KeyValue.newBuilder().setKey(ByteString.copyFromUtf8("a")).build().toByteArray();
        Row version = Row.of(KeyBucketRow.revision(2), Bytes.wrap(key));

        assertRefused(database(EtcdDatabase.KEYS, version), "of revision 2 has the revision 0");
    }

    private static ByteBuffer database(String bucket, Row row) throws IOException {
        var file = new ByteArrayOutputStream();
        BoltWriter.measure(Map.of(bucket, List.of(row)::forEach)).writeTo(file);
        return ByteBuffer.wrap(file.toByteArray());
    }

    private ByteBuffer databaseWithKeyPages() throws IOException {
        return ByteBuffer.wrap(FuzzInputs.unpackZeros(seeds().getFirst()))
                .order(ByteOrder.LITTLE_ENDIAN);
    }

    private static int branchPage(ByteBuffer file) {
        return IntStream.iterate(0, at -> at + PAGE_BYTES)
                .filter(at -> file.getShort(at + 8) == BRANCH)
                .findFirst()
                .orElseThrow();
    }

    private void assertRefused(ByteBuffer file, String why) {
        byte[] database = new byte[file.capacity()];
        file.get(0, database);
        assertThatThrownBy(() -> importInto(scratch.emptied(), database))
                .isInstanceOf(BadSnapshotException.class)
                .hasMessageContaining(why);
    }

    private static void importInto(Path root, byte[] database) throws IOException {
        Path file = Files.write(root.resolve("db"), database);
        new EtcdSnapshot(new SnapshotFile(file), false, BACKENDS).fill(root.resolve("current"));
    }
}
