package io.leme.store.offline.bolt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.leme.fixtures.Programs;
import io.leme.store.base.Bytes;
import io.leme.store.mvcc.hash.KeyBucketRow;
import io.leme.store.offline.bolt.BoltWriter.Row;
import io.leme.store.offline.bolt.BoltWriter.Rows;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BoltWriterTest {
    @TempDir Path directory;

    @Test
    void rowsOfAllSizesAreReadBack() throws IOException {
        List<Row> rows = rowsOfAllSizes();
        Path file = write(Map.of("full", rows::forEach, "empty", sink -> {}));

        try (Arena arena = Arena.ofConfined()) {
            BoltBucket root = BoltFile.map(file, Files.size(file), arena).root();
            assertThat(read(root, "full")).isEqualTo(pairs(rows));
            assertThat(read(root, "empty")).isEmpty();
        }
    }

    /// Keys of 1 KB give three children to a branch, so these trees have up to five levels.
    @Test
    void everyBranchHasTwoChildrenWhateverTheNumberOfRows() throws IOException {
        for (int count = 1; count <= 100; count++) {
            List<Row> rows = rowsWithLongKeys(count);
            Path file = write(Map.of("key", rows::forEach));

            try (Arena arena = Arena.ofConfined()) {
                BoltFile bolt = BoltFile.map(file, Files.size(file), arena);
                assertThat(read(bolt.root(), "key")).isEqualTo(pairs(rows));
                assertThat(childCounts(file, bolt)).doesNotContain(0, 1);
            }
        }
    }

    /// `etcdctl snapshot status` runs bbolt's check of pages, the freelist and the order of keys.
    @Test
    @Tag("process")
    void bboltFindsTheFileConsistent() throws IOException {
        Programs.require("etcdctl");
        List<Row> rows = rowsOfAllSizes();
        Path file =
                write(
                        Map.of(
                                "key", rows::forEach,
                                "deep", rowsWithLongKeys(100)::forEach,
                                "empty", sink -> {}));

        assertThat(etcdctlStatus(file))
                .contains(
                        "\"revision\":" + rows.size(),
                        "\"totalKey\":" + (rows.size() + 100),
                        "\"totalSize\":" + Files.size(file));
    }

    @Test
    void valuesJustAboveHalfAPageWasteLittle() {
        Rows rows =
                sink ->
                        IntStream.range(0, 1_000)
                                .forEach(i -> sink.accept(unread(KeyBucketRow.revision(i), 2_100)));

        assertThat(BoltWriter.measure(Map.of("key", rows)).sizeBytes()).isLessThan(2_500_000);
    }

    @Test
    void rowsOutOfOrderAreRefused() {
        List<Row> rows = rowsWithLongKeys(2).reversed();

        assertThatIllegalArgumentException()
                .isThrownBy(() -> BoltWriter.measure(Map.of("key", rows::forEach)));
    }

    private static Row unread(Bytes key, int valueBytes) {
        return new Row(
                key,
                valueBytes,
                () -> {
                    throw new AssertionError("measuring reads no values");
                });
    }

    private static List<Row> rowsOfAllSizes() {
        int[] sizes = {0, 1, 100, 4_046, 4_047, 4_048, 9_000};
        var random = new Random(1);
        List<Row> rows = new ArrayList<>();
        for (int revision = 1; revision <= 1_000; revision++) {
            byte[] value = new byte[revision == 500 ? 1_500_000 : sizes[random.nextInt(7)]];
            random.nextBytes(value);
            rows.add(Row.of(KeyBucketRow.revision(revision), Bytes.wrap(value)));
        }
        return rows;
    }

    private static List<Row> rowsWithLongKeys(int count) {
        return IntStream.range(0, count)
                .mapToObj(i ->
                        Row.of(Bytes.utf8("%01024d".formatted(i)), Bytes.wrap(new byte[3_000])))
                .toList();
    }

    private static List<Integer> childCounts(Path file, BoltFile bolt) throws IOException {
        List<Integer> counts = new ArrayList<>();
        // Pages of these files have no overflow pages, except for the last branch of a level.
        for (long id = 0; id < Files.size(file) / PageOutput.PAGE_BYTES; id++) {
            Page page = bolt.page(id);
            if (page.flags() == Page.BRANCH) {
                counts.add(page.count());
                id += page.count() > 3 ? 1 : 0;
            }
        }
        return counts;
    }

    private Path write(Map<String, Rows> buckets) throws IOException {
        Path file = directory.resolve("db");
        BoltWriter writer = BoltWriter.measure(buckets);
        try (OutputStream target = Files.newOutputStream(file)) {
            writer.writeTo(target);
        }
        assertThat(file).hasSize(writer.sizeBytes());
        return file;
    }

    private static List<List<Bytes>> read(BoltBucket root, String name) throws IOException {
        List<List<Bytes>> rows = new ArrayList<>();
        root.bucket(name).orElseThrow().forEach((key, value) -> rows.add(List.of(key, value)));
        return rows;
    }

    private static List<List<Bytes>> pairs(List<Row> rows) {
        return rows.stream().map(row -> List.of(row.key(), row.value().get())).toList();
    }

    private static String etcdctlStatus(Path file) throws IOException {
        var command =
                new ProcessBuilder("etcdctl", "snapshot", "status", file.toString(), "-w", "json");
        command.environment().keySet().removeIf(name -> name.startsWith("ETCD"));
        command.environment().put("ETCDCTL_API", "3");
        Process etcdctl = command.redirectErrorStream(true).start();
        String output = etcdctl.inputReader().readAllAsString();
        assertThat(etcdctl.onExit().join().exitValue()).as(output).isZero();
        return output.strip();
    }
}
