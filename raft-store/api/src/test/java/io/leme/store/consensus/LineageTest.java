package io.leme.store.consensus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A log is written as its entries: a term, and after a colon the commands, if there are any.
class LineageTest {
    @ParameterizedTest
    @CsvSource({
        "1 1:a 1:b 1:c, 1 1:a 2 2:d, an older image has gone on in a new term",
        "1 1:a 1:b,     1 1:x 1:y 1:z, the same members have founded a cluster again",
        "1 1:a 2 2:b,   1 1:a 2 2:x 3, a term was used twice",
        "1 1:a 3 3:b,   1 1:a 2 2:x 2:y, the lost terms were higher",
        "1 1:a 2,       1 1:a 1:b 2, a term began at another index",
    })
    void forksAreSeenFromBothSides(String one, String other) {
        assertThat(of(one).contradicts(of(other))).isTrue();
        assertThat(of(other).contradicts(of(one))).isTrue();
    }

    @Test
    void statesOfOneLogNeverContradictEachOther() {
        var random = new Random(1);
        List<Lineage> states = new ArrayList<>(List.of(Lineage.NONE));
        Lineage steady = Lineage.NONE;
        Lineage sometimesDowngraded = Lineage.NONE;
        long term = 0;
        for (int index = 0; index < 400; index++) {
            boolean begins = index == 0 || random.nextInt(3) == 0;
            term += begins ? 1 + random.nextInt(2) : 0;
            var entry = new LogPosition(term, index);
            String commands = begins || random.nextInt(5) == 0 ? "" : "put " + index;
            steady = apply(steady, entry, commands);
            sometimesDowngraded =
                    random.nextBoolean()
                            ? sometimesDowngraded.at(entry)
                            : apply(sometimesDowngraded, entry, commands);
            states.addAll(List.of(steady, sometimesDowngraded));
        }

        assertThat(steady.terms()).hasSize(Lineage.MAX_TERMS);
        for (int i = 0; i < 5_000; i++) {
            Lineage one = states.get(random.nextInt(states.size()));
            Lineage other = states.get(random.nextInt(states.size()));
            assertThat(one.contradicts(other)).as("%s and %s", one, other).isFalse();
        }
    }

    @Test
    void theFoundingIsKeptThroughAnyNumberOfTerms() {
        List<String> terms = IntStream.range(2, 200).mapToObj(Integer::toString).toList();

        assertThat(of("1 1:a " + String.join(" ", terms)).contradicts(of("1 1:x"))).isTrue();
    }

    @Test
    void onlyAStateWithoutEntriesFitsAnyOrigin() {
        var restored = new Lineage(7, List.of(), new LogPosition(1, 1));

        assertThat(restored.contradicts(of("1 1:a"))).isTrue();
        assertThat(restored.contradicts(Lineage.NONE)).isFalse();
    }

    @Test
    void aLeaderThatHasNotAppliedTheChecksumOfItsTermConfirmsNothing() {
        assertThat(of("1 1:a").isUnconfirmedBy(Lineage.NONE, 1)).isTrue();
        assertThat(of("1 1:a").isUnconfirmedBy(of("1"), 1)).isTrue();
        assertThat(of("1 1:a").isUnconfirmedBy(of("1 1:a"), 1)).isFalse();
        assertThat(of("1 1:a").isUnconfirmedBy(Lineage.NONE, 2)).isFalse();
    }

    @Test
    void aRevisionOfAnEarlierTermEndsWhereTheNextTermBegins() {
        Lineage lineage = of("1 1:a 1:b 2 2:c");

        assertThat(lineage.lacks(3, 1)).isFalse();
        assertThat(lineage.lacks(4, 1)).isTrue();
        assertThat(lineage.lacks(4, 2)).isFalse();
    }

    @Test
    void theFormIsFrozen() {
        Lineage lineage = of("1 1:a 3");
        String text = "AQAAAAAAAAAAAwMCAAEAALCGwY4MAQMCAgA=";

        assertThat(lineage.toText()).isEqualTo(text);
        assertThat(Lineage.parse(text)).contains(lineage);
        assertThat(Lineage.parse(text.substring(0, 16))).isEmpty();
        assertThat(Lineage.parse("no base64")).isEmpty();
    }

    private static Lineage of(String log) {
        Lineage lineage = Lineage.NONE;
        for (String entry : log.split(" ", -1)) {
            String[] parts = entry.split(":", -1);
            var next = new LogPosition(Long.parseLong(parts[0]), lineage.last().index() + 1);
            lineage = apply(lineage, next, parts.length > 1 ? parts[1] : "");
        }
        return lineage;
    }

    /// The revision before an entry is its index.
    private static Lineage apply(Lineage before, LogPosition entry, String commands) {
        return before.extendedBy(entry, ByteBuffer.wrap(commands.getBytes(UTF_8)), entry.index())
                .orElse(before.at(entry));
    }
}
