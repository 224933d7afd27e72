package io.leme.gateway.cache;

import static io.leme.fixtures.Eventually.eventually;
import static io.leme.gateway.storage.StorageSamples.selection;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.file.DurableFiles;
import io.leme.gateway.cache.rocksdb.IndexDatabase;
import io.leme.gateway.cache.rocksdb.IndexFolder;
import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectReference;
import io.leme.gateway.storage.OnUnreadable;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.keyed.StorageFailure;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a gateway makes of the index that an earlier one has left.
class SavedIndexTest {
    private static final int PODS = 300;

    @AutoClose private final LargePods pods = new LargePods();
    @TempDir private Path folder;

    @BeforeEach
    void leaveAnIndex() {
        pods.fill(PODS);
        pods.start(folder);
        pods.awaitIndex();
        pods.put("n0/p0", "\"app\":\"application-3\"", "", "");
        pods.assertSelectorsAreRight();
        pods.close();
        pods.delete("n0/p3");
        pods.put("n1/p4", "\"app\":\"application-3\"", "machine-2", "");
    }

    @Test
    void itIsContinuedWithTheChangesSince() {
        restart();

        assertThat(pods.scanned).hasValue(0);
    }

    @Test
    void noReadShowsTheStateFromBeforeTheStart() {
        pods.start(folder);

        assertThat(pods.cache.get(new NamespacedName("n0", "p3"), new ReadVersion.Any())).isEmpty();
        assertThat(
                        pods.cache
                                .list(
                                        new ListQuery(
                                                selection("", "app=application-3", ""),
                                                new ReadVersion.Any(),
                                                0,
                                                ""))
                                .resourceVersion())
                .isEqualTo(pods.keys.revision());
    }

    @Test
    void itIsBuiltAgainIfThoseChangesAreCompacted() {
        pods.keys.compact(pods.keys.revision());

        assertIsBuiltAgain();
    }

    @Test
    void itIsBuiltAgainIfItLacksMostObjects() {
        pods.fill(3 * PODS);

        restart();

        assertThat(pods.scanned).hasValue(3 * PODS);
    }

    @Test
    void itIsBuiltAgainIfItHasMissedManyMoreUpdatesThanItHasObjects() {
        for (int i = 0; i < 100_000; i++) {
            pods.put("n0/p0", "", "", "");
        }

        assertIsBuiltAgain();
    }

    @Test
    void itIsBuiltAgainIfOnlyReadsOfItsRevisionTimeOut() {
        pods.beforeCount = revision -> timeOutIf(revision > 0 && revision < pods.keys.revision());

        assertIsBuiltAgain();
    }

    @Test
    void itIsContinuedAfterAnOutageOfTheStore() {
        var counts = new AtomicInteger();
        pods.beforeCount = _ -> timeOutIf(List.of(2, 3).contains(counts.incrementAndGet()));

        restart();

        assertThat(counts.get()).isGreaterThan(3);
        assertThat(pods.scanned).hasValue(0);
    }

    @Test
    void itIsContinuedAfterOneTimeoutOfItsCheck() {
        var counts = new AtomicInteger();
        pods.beforeCount = _ -> timeOutIf(counts.incrementAndGet() == 2);

        restart();

        assertThat(counts.get()).isGreaterThan(3);
        assertThat(pods.scanned).hasValue(0);
    }

    private static void timeOutIf(boolean condition) {
        if (condition) {
            throw new StorageFailure(StorageFailure.Kind.UNAVAILABLE, "deadline exceeded");
        }
    }

    @Test
    void itIsBuiltAgainForAnotherLineage() {
        pods.keys.replaceLineage();

        assertIsBuiltAgain();
    }

    @Test
    void itIsBuiltAgainForAStoreWithoutLineageThatHasOtherObjects() {
        try (var other = new LargePods()) {
            other.fill(PODS);
            other.put("n1/p1", "", "", "");
            other.start(folder);
            other.awaitIndex();

            other.assertSelectorsAreRight();
            assertThat(other.scanned.get()).isGreaterThanOrEqualTo(PODS);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"CURRENT", "MANIFEST", ".log", ".sst"})
    void noDamageLeadsToAWrongList(String damaged) throws IOException {
        restart();
        pods.close();
        List<Path> files =
                files().stream()
                        .filter(each -> each.getFileName().toString().contains(damaged))
                        .toList();
        assertThat(files).isNotEmpty();
        for (Path file : files) {
            byte[] bytes = Files.readAllBytes(file);
            for (int i = bytes.length / 4; i < bytes.length / 2; i += 200) {
                bytes[i] ^= 1;
            }
            Files.write(file, bytes);
        }

        pods.start(folder);

        eventually(() -> isServed(selection("", "app=application-3", "")));
        pods.awaitIndex();
        pods.assertSelectorsAreRight();
    }

    @Test
    void aGatewayWorksWithoutAWritableFolder() throws IOException {
        pods.start(Files.createFile(folder.resolve("file")).resolve("index"));
        pods.awaitIndex();

        pods.assertSelectorsAreRight();
    }

    @Test
    void aSecondGatewayLeavesTheIndexOfTheFirstAlone() {
        restart();
        try (var other = new LargePods()) {
            other.fill(20);
            other.start(folder);
            other.awaitIndex();
            other.assertSelectorsAreRight();
        }
        pods.close();

        restart();
        assertThat(pods.scanned).hasValue(0);
    }

    @Test
    void itHasNoLabelOrFieldInClear() throws IOException {
        StringBuilder all = new StringBuilder();
        for (Path file : files()) {
            all.append(Files.readString(file, StandardCharsets.ISO_8859_1));
        }

        assertThat(all).contains("n1/p10").doesNotContain("application-", "machine-");
    }

    @Test
    void aKindThatIsDefinedAgainKeepsItsIndexWhenTheOldOneIsDeleted() {
        restart();
        pods.stores.close(LargePods.TYPE);
        pods.cache =
                pods.stores.open(LargePods.TYPE.withFieldLabels(() -> List.of("spec.nodeName")));
        pods.awaitIndex();

        IntStream.range(0, 3).forEach(_ -> pods.stores.sweep());
        pods.put("n2/new", "\"app\":\"application-3\"", "", "");

        pods.assertSelectorsAreRight();
        pods.close();
        restart();
        assertThat(pods.scanned).hasValue(0);
    }

    @Test
    void theOldCacheOfAKindThatIsDefinedAgainKeepsItsIndexUntilItStops() {
        restart();
        pods.stores.close(LargePods.TYPE);
        var _ = pods.stores.open(LargePods.TYPE.withFieldLabels(List::of));
        pods.awaitIndex();

        pods.assertSelectorsAreRight();
    }

    @Test
    void aValueThatLosesItsKeyWithoutAChangeIsFoundOutAndHeals() {
        pods.put("n0/owned", "", "", "uid");
        restart();
        pods.close();
        byte[] value = pods.keys.read("/registry/pods/n0/owned").first().orElseThrow().value();
        pods.put("n0/last", "", "", "");
        pods.start(folder);
        pods.awaitIndex();
        long bytes = pods.cache.bytesIn("n0", LargePods.NEWEST);
        value[0] ^= 1;
        var dependents =
                ListQuery.mostRecent(
                        SelectionPredicate.namespace("n0")
                                .with(ObjectReference.owner("uid"))
                                .with(OnUnreadable.SKIP));

        assertThat(pods.cache.list(dependents).items()).isEmpty();
        assertThat(pods.stores.hasUnreadable("n0")).isTrue();
        assertThat(pods.cache.bytesIn("n0", LargePods.NEWEST)).isEqualTo(bytes);

        value[0] ^= 1;
        pods.stores.retryUnreadable();
        eventually(() -> pods.scanned.get() >= PODS && !pods.stores.hasUnreadable("n0"));
        assertThat(pods.cache.list(dependents).items()).hasSize(1);
    }

    @Test
    void oneOfVersion1IsBuiltAgain() {
        byte[] prefix = LargePods.TYPE.keyPrefix().getBytes(StandardCharsets.UTF_8);
        byte[] old = ByteBuffer.allocate(9 + prefix.length).putLong(-1).put(9, prefix).array();
        byte[] end = Arrays.copyOf(old, old.length + 1);
        end[old.length] = 1;
        try (var saved = new IndexFolder(Optional.of(folder))) {
            IndexDatabase database = saved.database();
            byte[] key = database.scan(end, cursor -> Objects.requireNonNull(cursor.seek(old)));
            byte[] header = Objects.requireNonNull(database.get(key));
            ByteBuffer.wrap(header).putInt(Long.BYTES, 1);
            database.write(batch -> {
                batch.delete(key, null);
                batch.put(old, header);
            });
        }

        assertIsBuiltAgain();

        pods.close();
        try (var saved = new IndexFolder(Optional.of(folder))) {
            assertThat(saved.database().get(old)).isNull();
        }
    }

    /// A power cut can leave a newer log on the disk, and an older one without its end.
    @Test
    void eachWriteAheadLogIsLinkedToTheOneBefore() throws IOException {
        assertThat(files())
                .filteredOn(each -> each.getFileName().toString().startsWith("OPTIONS-"))
                .isNotEmpty()
                .allSatisfy(
                        each -> assertThat(each).content().contains("track_and_verify_wals=true"));
    }

    private boolean isServed(SelectionPredicate selection) {
        try {
            return !pods.cache.list(ListQuery.mostRecent(selection)).items().isEmpty();
        } catch (ApiException notYet) {
            notYet.throwUnless(StatusReason.TOO_MANY_REQUESTS);
            return false;
        }
    }

    private List<Path> files() throws IOException {
        return DurableFiles.tree(folder).stream().filter(Files::isRegularFile).toList();
    }

    private void assertIsBuiltAgain() {
        restart();
        assertThat(pods.scanned).hasValue(PODS - 1);
    }

    private void restart() {
        pods.start(folder);
        pods.awaitIndex();
        pods.assertSelectorsAreRight();
    }
}
