package io.leme.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeySummaryTest {
    private static final byte[] LETTERS = {0, '.', '/', '/', '0', (byte) 0xff};

    private final Random random = new Random(1);

    @Test
    void hasNoFalseNegatives() {
        for (int round = 0; round < 400; round++) {
            List<Bytes> keys = Stream.generate(this::key).limit(round % 30).toList();
            var summary = new KeySummary(keys);

            assertThat(Stream.generate(this::range).limit(100))
                    .filteredOn(range -> keys.stream().anyMatch(range::contains))
                    .allMatch(range -> summary.mayOverlap(KeySummary.Probe.of(range)));
        }
    }

    @Test
    void excludesAbsentKeysAndPrefixesWithinAndBetweenClusters() {
        var summary =
                new KeySummary(
                        IntStream.range(0, 500)
                                .mapToObj(i -> (i < 250 ? "/events/" : "/pods/") + 2 * i + "/x")
                                .map(Bytes::utf8)
                                .toList());

        assertThat(
                        List.of(
                                KeyInterval.single(Bytes.utf8("/pods/600/y")),
                                KeyInterval.ofPrefix(Bytes.utf8("/pods/601/")),
                                KeyInterval.ofPrefix(Bytes.utf8("/nodes"))))
                .noneMatch(range -> summary.mayOverlap(KeySummary.Probe.of(range)));
    }

    @Test
    void theIndexForgetsItsOldestAndCompactedBlocks() {
        var keys = new KeySummary(List.of(key()));
        var index = new HistoryIndex(2 * keys.bytes());
        for (long first = 10; first <= 30; first += 10) {
            index.add(new HistoryIndex.Block(first, first + 9, keys));
        }
        assertThat(index.atOrAfter(0).first()).isEqualTo(20);

        index.removeBefore(39);
        assertThat(index.atOrAfter(0).first()).isEqualTo(30);
    }

    @Test
    void anIntervalTreeCoversExactlyTheKeysOfItsRanges() {
        for (int round = 0; round < 400; round++) {
            List<KeyInterval> ranges = Stream.generate(this::range).limit(round % 12).toList();
            var tree = new IntervalTree<Boolean>();
            ranges.forEach(range -> tree.put(range, true));

            assertThat(Stream.generate(this::key).limit(50))
                    .allMatch(key ->
                            tree.covers(key)
                                    == ranges.stream().anyMatch(range -> range.contains(key)));
        }
    }

    private KeyInterval range() {
        KeyInterval range =
                switch (random.nextInt(3)) {
                    case 0 -> KeyInterval.single(key());
                    case 1 -> KeyInterval.ofPrefix(key());
                    default -> new KeyInterval(key(), key());
                };
        return range.isEmpty() ? range() : range;
    }

    private Bytes key() {
        byte[] key = new byte[random.nextInt(1, 5)];
        for (int i = 0; i < key.length; i++) {
            key[i] = LETTERS[random.nextInt(LETTERS.length)];
        }
        return Bytes.wrap(key);
    }
}
