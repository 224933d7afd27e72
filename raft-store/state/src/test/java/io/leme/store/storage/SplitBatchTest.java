package io.leme.store.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.SourceTree;
import io.leme.store.base.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The golden file has a state of format 127 after two parts: table, key and value of each row.
class SplitBatchTest {
    private static final Path GOLDEN =
            SourceTree.path("raft-store/state/src/test/resources/golden/state/unfinished.hex");
    private static final HexFormat HEX = HexFormat.of();

    @AutoClose private Backend state;
    @AutoClose private Backend crashed;

    @BeforeEach
    void open(@TempDir Path root) {
        crashed = HeapBackend.open(root.resolve("crashed"));
        state = HeapBackend.open(root.resolve("state"));
        Batch batch = state.newBatch();
        batch.put(Table.META, StateFormat.KEY, StateFormat.row(StateFormat.STAMPS));
        batch.put(Table.LIVE, Bytes.utf8("changed"), Bytes.utf8("old"));
        batch.put(Table.LEASE_KEYS, Bytes.utf8("deleted"), Bytes.EMPTY);
        state.write(batch);
    }

    @Test
    void theRowsOfAnUnfinishedBatchAreFrozen() throws IOException {
        var rows = new IndexedBatch(state, new SplitBatch(state, () -> {}));
        rows.put(Table.LIVE, Bytes.utf8("changed"), Bytes.utf8("first"));
        rows.delete(Table.LEASE_KEYS, Bytes.utf8("deleted"));
        rows.writePart();
        rows.append(Table.LIVE, Bytes.utf8("new"), Bytes.utf8("row"));
        rows.put(Table.LIVE, Bytes.utf8("changed"), Bytes.utf8("second"));
        rows.writePart();
        if (Boolean.getBoolean("golden.rewrite")) {
            Files.write(GOLDEN, lines(state));
        }

        assertThat(lines(state))
                .as("a crash leaves these rows to a later release: add a new version beside them")
                .isEqualTo(Files.readAllLines(GOLDEN));
    }

    @Test
    void theFrozenRowsAreRolledBack() throws IOException {
        Batch batch = crashed.newBatch();
        for (String line : Files.readAllLines(GOLDEN)) {
            String[] row = line.split(" ", -1);
            batch.put(
                    Table.valueOf(row[0]),
                    Bytes.wrap(HEX.parseHex(row[1])),
                    Bytes.wrap(HEX.parseHex(row[2])));
        }
        crashed.write(batch);
        assertThat(StateFormat.of(crashed)).isEqualTo(127);

        SplitBatch.rollBack(crashed);

        assertThat(lines(crashed)).isEqualTo(lines(state));
    }

    private static List<String> lines(Backend backend) {
        List<String> lines = new ArrayList<>();
        for (Table table : Table.values()) {
            try (Cursor rows = backend.cursor(table, Bytes.EMPTY, null)) {
                while (rows.next()) {
                    lines.add(
                            String.join(
                                    " ",
                                    table.name(),
                                    HEX.formatHex(rows.key().unsafeArray()),
                                    HEX.formatHex(Bytes.from(rows.value()).unsafeArray())));
                }
            }
        }
        return lines;
    }
}
