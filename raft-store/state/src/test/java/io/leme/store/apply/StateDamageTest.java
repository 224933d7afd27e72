package io.leme.store.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.leme.store.base.Bytes;
import io.leme.store.base.DamagedDataException;
import io.leme.store.consensus.LogPosition;
import io.leme.store.mvcc.ReadView;
import io.leme.store.storage.Backend;
import io.leme.store.storage.BackendFactory;
import io.leme.store.storage.Batch;
import io.leme.store.storage.CorruptionException;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Table;
import io.leme.store.storage.files.StateDirectory;
import io.leme.testbed.fault.FileDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
final class StateDamageTest {
    private static final BackendFactory BACKENDS = BackendKind.ROCKSDB.factory();
    private static final Bytes KEY = Bytes.utf8("key");

    private final List<DamagedDataException> reported = new CopyOnWriteArrayList<>();
    @TempDir private Path root;
    private Path current;
    private Path copy;

    @BeforeEach
    void fill() {
        current = new StateDirectory(root).current();
        copy = root.resolve("copy");
        try (Backend rows = BACKENDS.open(current)) {
            flushRow(rows);
            // Leaves RocksDB no reason to rewrite the file on its own.
            rows.compact();
        }
    }

    static Stream<Arguments> damages() {
        return Stream.of(".sst", "MANIFEST", "CURRENT")
                .flatMap(
                        sort -> Stream.of(FileDamage.values()).map(how -> Arguments.of(how, sort)));
    }

    @ParameterizedTest
    @MethodSource("damages")
    void damagedStateDoesNotOpenAndKeepsItsTables(FileDamage how, String sort) throws IOException {
        how.applyTo(current, sort);
        List<Path> before = tables();

        assertDamaged(this::open);
        assertDamaged(this::open);

        assertThat(tables()).isEqualTo(before);
    }

    @Test
    void unverifiedStartLeavesADamagedBlockToItsFirstRead() throws IOException {
        FileDamage.FLIPPED.applyTo(current, ".sst");

        try (var state = new Applier(root, BACKENDS.unverifiedAtStart(), ApplyObserver.NONE)) {
            assertDamaged(() -> state.verify(_ -> {}));
        }
    }

    @Test
    void cutOrFlippedManifestIsNeverTakenForATornWrite() throws IOException {
        Path manifest = FileDamage.largest(current, "MANIFEST");
        byte[] intact = Files.readAllBytes(manifest);
        for (int i = 0; i < intact.length; i += 3) {
            byte[] flipped = intact.clone();
            flipped[i] ^= 16;
            for (byte[] content : List.of(flipped, Arrays.copyOf(intact, i))) {
                Files.write(manifest, content);
                assertThatThrownBy(() -> BACKENDS.open(current))
                        .isInstanceOf(CorruptionException.class);
            }
        }
    }

    @Test
    void tornWriteOfTheManifestIsNoDamage() throws IOException {
        byte[] torn = {1, 2, 3, 4, 100, 0, 1, 42};
        Files.write(FileDamage.largest(current, "MANIFEST"), torn, StandardOpenOption.APPEND);

        try (Applier state = open()) {
            read(state);
        }
    }

    @Test
    void manifestOfSeveralBlocksIsIntact() throws IOException {
        try (Backend rows = BACKENDS.open(current)) {
            Batch batch = rows.newBatch();
            batch.put(Table.LEASE_KEYS, Bytes.wrap(new byte[50_000]), KEY);
            rows.write(batch);
        }
        assertThat(Files.size(FileDamage.largest(current, "MANIFEST"))).isGreaterThan(100_000);

        try (Applier state = open()) {
            read(state);
        }
    }

    @ParameterizedTest
    @EnumSource
    void filesWithoutDataMayBeDamaged(FileDamage how) throws Exception {
        List<String> sorts = List.of("OPTIONS", "IDENTITY", "LOG", "LOCK", ".log", "synced");
        damageEach(how, sorts);
        try (Applier state = open()) {
            damageEach(how, sorts);
            state.verify(_ -> {});
            state.checkpoint(copy);
            read(state);
        }
        assertThat(reported).isEmpty();
    }

    /// An empty file first gets a byte, because it has no bit to flip.
    private void damageEach(FileDamage how, List<String> sorts) throws IOException {
        for (String sort : sorts) {
            Path file = FileDamage.largest(current, sort);
            if (Files.size(file) == 0) {
                Files.write(file, new byte[1]);
            }
            how.applyTo(current, sort);
        }
    }

    @ParameterizedTest
    @MethodSource("damages")
    void verificationAndCheckpointFindDamageBehindTheCache(FileDamage how, String sort)
            throws IOException {
        try (Applier state = open()) {
            read(state);
            how.applyTo(current, sort);

            assertDamaged(() -> state.checkpoint(copy));
            assertThat(reported).hasSize(1);
            assertDamaged(() -> state.verify(_ -> {}));
            assertThat(reported).hasSize(1);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"FLIPPED", "CUT"})
    void readsAndDefragmentationReportDamage(FileDamage how) throws IOException {
        Applier state = open();
        how.applyTo(current, ".sst");

        assertDamaged(() -> read(state));
        assertThat(reported).hasSize(1);
        try (ReadView view = state.open();
                Cursor rows = view.rows().cursor(Table.LEASE_KEYS, Bytes.EMPTY, null)) {
            assertDamaged(rows::next);
        }
        assertDamaged(state::defragment);
        assertDamaged(state::close);
    }

    @Test
    void backgroundCompactionReportsDamageWithoutAnotherCall() throws Exception {
        var found = new CompletableFuture<CorruptionException>();
        Backend rows = BACKENDS.open(current);
        rows.onCorruption(corruption -> {
            found.complete(corruption);
            return corruption;
        });
        FileDamage.FLIPPED.applyTo(current, ".sst");

        // The eighth flush starts a compaction, which may fail before the flush has returned.
        var _ = catchThrowable(() -> Stream.generate(() -> rows).limit(8).forEach(this::flushRow));

        assertThat(found.get(1, TimeUnit.MINUTES)).hasMessageContaining("checksum mismatch");
        assertThatThrownBy(rows::close).isInstanceOf(CorruptionException.class);
    }

    @ParameterizedTest
    @MethodSource("damages")
    void damagedCopyIsRefusedAndIsNoDamageOfTheReceiver(FileDamage how, String sort)
            throws IOException {
        try (Applier state = open()) {
            state.advance(new LogPosition(1, 5));
            state.checkpoint(copy);
        }
        how.applyTo(copy, sort);

        Path other = root.resolve("other");
        try (var receiver = new Applier(other, BACKENDS, ApplyObserver.NONE, reported::add)) {
            assertThatThrownBy(() -> receiver.receive(copy))
                    .isInstanceOf(CorruptionException.class)
                    .hasNoCause();
        }
        assertThat(new StateDirectory(other).received()).doesNotExist();
        assertThat(reported).isEmpty();
    }

    @Test
    void stateThatReplacedAnotherReportsDamage() throws IOException {
        try (Applier state = open()) {
            state.checkpoint(copy);
            state.receive(copy);
            state.replace();
            FileDamage.FLIPPED.applyTo(current, ".sst");

            assertDamaged(() -> read(state));
            assertThat(reported).hasSize(1);
        }
    }

    @Test
    void verificationSkipsFilesThatACompactionDeletes() throws IOException {
        try (Backend rows = BACKENDS.open(current)) {
            flushRow(rows);
            List<Path> before = tables();

            rows.verify(_ -> rows.compact());

            assertThat(tables()).doesNotContainAnyElementsOf(before);
        }
    }

    @Test
    void closingEndsAVerification() {
        List<Long> verified = new CopyOnWriteArrayList<>();
        Backend rows = BACKENDS.open(current);
        flushRow(rows);

        rows.verify(bytes -> {
            verified.add(bytes);
            rows.close();
        });

        assertThat(verified).hasSize(1);
    }

    @Test
    void interruptEndsAVerification() {
        try (Applier state = open()) {
            Thread.currentThread().interrupt();

            assertThatThrownBy(() -> state.verify(Thread::sleep))
                    .isInstanceOf(InterruptedException.class);
            assertThat(reported).isEmpty();
        }
    }

    private Applier open() {
        return new Applier(root, BACKENDS, ApplyObserver.NONE, reported::add);
    }

    /// Writes the largest file, to a table that a start does not read.
    private void flushRow(Backend rows) {
        byte[] value = new byte[20_000];
        new Random(1).nextBytes(value);
        Batch batch = rows.newBatch();
        batch.put(Table.LEASE_KEYS, KEY, Bytes.wrap(value));
        batch.put(Table.LEASE_KEYS, Bytes.utf8("overlap"), KEY);
        rows.write(batch);
        rows.flush();
    }

    private static void read(Applier state) {
        try (ReadView view = state.open()) {
            assertThat(view.rows().get(Table.LEASE_KEYS, KEY)).isNotNull();
        }
    }

    private List<Path> tables() throws IOException {
        try (Stream<Path> files = Files.list(current)) {
            return files.filter(file -> file.toString().endsWith(".sst")).sorted().toList();
        }
    }

    private static void assertDamaged(ThrowingCallable call) {
        Throwable thrown = catchThrowable(call);
        assertThat(DamagedDataException.in(thrown).map(DamagedDataException::part))
                .as("%s", thrown)
                .contains(DamagedDataException.Part.STATE);
    }
}
