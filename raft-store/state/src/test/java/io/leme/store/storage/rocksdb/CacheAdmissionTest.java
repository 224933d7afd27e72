package io.leme.store.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.storage.Table;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class CacheAdmissionTest {
    private static final int READS = 10_000;

    private final CacheAdmission admission = new CacheAdmission();

    @Test
    void fewReadsOfATableOfLargeRowsFillTheCache() {
        admission.read(Table.LIVE, Bytes.wrap(new byte[3_000]));
        admission.read(Table.LIVE, null);

        assertThat(admitted(Table.LIVE)).isBetween(1L, READS / 10L);
        assertThat(admitted(Table.META)).isEqualTo(READS);
    }

    @Test
    void allReadsOfSmallRowsFillTheCache() {
        admission.read(Table.LIVE, Bytes.wrap(new byte[3_000]));
        admission.read(Table.LIVE, Bytes.wrap(new byte[300]));

        assertThat(admitted(Table.LIVE)).isEqualTo(READS);
    }

    private long admitted(Table table) {
        return IntStream.range(0, READS).filter(_ -> admission.admits(table)).count();
    }
}
