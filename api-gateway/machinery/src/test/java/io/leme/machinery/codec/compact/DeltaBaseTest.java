package io.leme.machinery.codec.compact;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DeltaBaseTest {
    private static final int NO_LIMIT = 1 << 24;

    @Test
    void everyTextComesBackFromItsDelta() {
        for (int seed = 0; seed < 1500; seed++) {
            var random = new Random(seed);
            // Few letters make many false matches; short texts meet the ends of the base.
            int letters = 1 << random.nextInt(9);
            byte[] text = noise(random, random.nextInt(1 << random.nextInt(13)), letters);
            byte[] target = edited(random, text, random.nextInt(12), letters);
            var base = new DeltaBase(text);
            int limit = random.nextBoolean() ? NO_LIMIT : random.nextInt(200);

            byte[] delta = base.encode(target, limit);

            if (delta == null) {
                assertThat(base.encode(target, NO_LIMIT))
                        .as("seed " + seed)
                        .hasSizeGreaterThan(limit);
            } else {
                assertThat(delta).as("seed " + seed).hasSizeLessThanOrEqualTo(limit);
                assertThat(Arrays.mismatch(base.decode(delta, target.length), target))
                        .as("seed " + seed)
                        .isEqualTo(-1);
            }
        }
    }

    @Test
    void aDeltaGrowsWithTheChangesAndNotWithTheText() {
        var random = new Random(1);
        byte[] text = noise(random, 300_000, 64);
        byte[] target = edited(random, text, 20, 64);

        assertThat(new DeltaBase(text).encode(target, NO_LIMIT)).hasSizeLessThan(20 * 60);
    }

    @Test
    void anUnrelatedTextHasNoDelta() {
        var random = new Random(1);
        var base = new DeltaBase(noise(random, 10_000, 64));

        assertThat(base.encode(noise(random, 10_000, 64), 5_000)).isNull();
    }

    /// Replaces short parts by noise, by nothing, or by other parts of the text.
    private static byte[] edited(Random random, byte[] text, int edits, int letters) {
        byte[] result = text;
        for (int i = 0; i < edits; i++) {
            int from = random.nextInt(result.length + 1);
            int to = Math.min(result.length, from + random.nextInt(40));
            int moved = random.nextInt(text.length + 1);
            byte[] part =
                    switch (random.nextInt(4)) {
                        case 0 -> noise(random, to - from, letters);
                        case 1 -> noise(random, random.nextInt(40), letters);
                        case 2 -> Arrays.copyOfRange(text, moved, moved + random.nextInt(100));
                        default -> new byte[0];
                    };
            byte[] next = Arrays.copyOf(result, from + part.length + result.length - to);
            System.arraycopy(part, 0, next, from, part.length);
            System.arraycopy(result, to, next, from + part.length, result.length - to);
            result = next;
        }
        return result;
    }

    private static byte[] noise(Random random, int length, int letters) {
        byte[] bytes = new byte[length];
        for (int i = 0; i < length; i++) {
            bytes[i] = (byte) random.nextInt(letters);
        }
        return bytes;
    }
}
