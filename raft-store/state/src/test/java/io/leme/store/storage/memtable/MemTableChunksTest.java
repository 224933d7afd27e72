package io.leme.store.storage.memtable;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.storage.Table;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MemTableChunksTest {
    private final MemTable rows = new MemTable(_ -> {});

    @Test
    void aBurstReusesTheChunksOfOneBeforeAQuietTime() {
        Set<byte[]> first = fillAndRelease(4);
        assertThat(fillAndRelease(1)).hasSize(1);

        assertThat(fillAndRelease(4)).hasSize(4).allMatch(first::contains);
    }

    private Set<byte[]> fillAndRelease(int chunks) {
        Set<byte[]> used = Collections.newSetFromMap(new IdentityHashMap<>());
        rows.retain();
        for (int row = 1; row <= chunks; row++) {
            rows.add(Table.LIVE, Bytes.utf8("key " + row), Bytes.wrap(new byte[600_000]));
            used.add(rows.keyBuffer(row).array());
        }
        rows.release();
        return used;
    }
}
