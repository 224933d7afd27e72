package io.leme.store.storage.memtable;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.storage.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeyPrefixSortTest {
    private static final int ROWS = 3000;

    private final Random random = new Random(7);

    @Test
    void rowsAreInTheOrderOfTheirKeysHoweverAlikeTheseAre() {
        assertSorted(_ -> Bytes.utf8("k" + random.nextInt(ROWS)));
        assertSorted(_ -> Bytes.utf8("/registry/pods/space-%03d/p".formatted(random.nextInt(50))));
        assertSorted(_ -> Bytes.utf8("same"));
        assertSorted(_ -> Bytes.utf8("x".repeat(random.nextInt(300))));
        assertSorted(i -> Bytes.utf8("x".repeat(i / 3) + "y"));
    }

    @Test
    void bytesCountWithoutSignAndAnEndComesBeforeZeros() {
        assertSorted(_ -> Bytes.wrap(new byte[random.nextInt(40)]));
        assertSorted(_ -> {
            byte[] key = new byte[random.nextInt(12)];
            for (int at = 0; at < key.length; at++) {
                key[at] = (byte) (random.nextInt(3) - 1);
            }
            return Bytes.wrap(key);
        });
    }

    private void assertSorted(IntFunction<Bytes> keys) {
        MemTable rows = new MemTable(_ -> {});
        List<Integer> expected = new ArrayList<>();
        for (int i = 1; i <= ROWS; i++) {
            rows.add(Table.LIVE, keys.apply(i), Bytes.EMPTY);
            expected.add(i);
        }
        rows.publish();
        expected.sort(Comparator.comparing(rows::key));

        int[] numbers = IntStream.rangeClosed(1, ROWS).toArray();
        KeyPrefixSort.sort(rows, numbers);

        assertThat(numbers).containsExactly(expected.stream().mapToInt(i -> i).toArray());
    }
}
