package io.leme.testbed.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProductionLoadTest {
    @Test
    void randomArrivalsHaveExponentialGaps() {
        var pace = new Pace.OpenLoop(100_000, 5000, Pace.Arrivals.RANDOM);
        List<Long> due = LongStream.generate(pace.dueTimes(0)).limit(5000).boxed().toList();

        assertThat((due.getLast() - due.getFirst()) / 4999).isBetween(9_500L, 10_500L);
        assertThat(
                        IntStream.range(1, 5000)
                                .filter(i -> due.get(i) - due.get(i - 1) > 10_000)
                                .count())
                .as("gaps above the mean: one in e")
                .isBetween(1700L, 2000L);
    }

    @ParameterizedTest
    @ValueSource(ints = {3000, 30_000})
    void objectsDifferAndCompressToAboutAHalf(int bytes) throws IOException {
        KeyGenerator keys = KeyGenerator.ofObjects("pods/", 10, bytes);
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();

        try (DeflaterOutputStream out = new DeflaterOutputStream(compressed)) {
            keys.value(1).concat(keys.value(11)).writeTo(out);
        }

        assertThat(compressed.size() / (2.0 * bytes)).isBetween(0.4, 0.6);
    }

    @Test
    void anEditChangesLittleOfItsObject() {
        KeyGenerator keys = KeyGenerator.ofObjects("pods/", 10, 3000);
        byte[] before = keys.editedValue(11).toByteArray();
        byte[] after = keys.editedValue(21).toByteArray();

        assertThat(after).hasSize(3000);
        assertThat(IntStream.range(0, 3000).filter(i -> before[i] != after[i]))
                .hasSizeBetween(50, 200);
    }

    @Test
    void noObjectIsUpdatedAgainBeforeAllOthers() {
        KeyGenerator keys = KeyGenerator.ofObjects("pods/", 100, 10);

        assertThat(IntStream.range(250, 350).map(keys::number)).doesNotHaveDuplicates();
    }
}
