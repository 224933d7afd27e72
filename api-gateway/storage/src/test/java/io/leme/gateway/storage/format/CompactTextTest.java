package io.leme.gateway.storage.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.storage.format.CompactText.Verdict;
import io.leme.machinery.codec.JsonText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class CompactTextTest {
    private static final byte[] TEXT =
            ("{\"a\":[0,-12.5e+3,1E9,true,false,null,{},[]],"
                            + "\"b\":{\"c\":\"\\\"\\u00e4\\n ä€😀\"}}")
                    .getBytes(StandardCharsets.UTF_8);

    @Test
    void whatFitsWithAnyOneByteChangedCanBeParsed() throws IOException {
        assertThat(fits(TEXT)).isTrue();
        for (int i = 0; i < TEXT.length; i++) {
            assertThat(fits(Arrays.copyOf(TEXT, i))).isFalse();
            for (int other = Byte.MIN_VALUE; other <= Byte.MAX_VALUE; other++) {
                byte[] changed = TEXT.clone();
                changed[i] = (byte) other;
                if (fits(changed)) {
                    assertThat(JsonText.parseStored(changed).size()).isPositive();
                }
            }
        }
    }

    @Test
    void aSimilarTextBeforeItChangesNoVerdict() {
        String part = "{\"name\":\"" + "x".repeat(100) + "\",\"b\":[1,2]}";
        String parts = String.join(",", Collections.nCopies(20, part));
        byte[] first =
                ("{\"a\":[" + parts + "],\"b\":" + part + "}").getBytes(StandardCharsets.UTF_8);
        for (int i = 0; i < first.length; i += 3) {
            for (char other : "\"}]".toCharArray()) {
                var series = new CompactText.Series(OpenSchema.WITHOUT_FIELDS);
                assertThat(series.check(first)).isEqualTo(Verdict.FITS_WITHOUT_VERSION);
                byte[] changed = first.clone();
                changed[i] = (byte) other;
                assertThat(series.check(changed)).isEqualTo(check(changed));
                assertThat(series.check(Arrays.copyOf(first, i))).isEqualTo(Verdict.UNFIT);
            }
        }
    }

    @Test
    void aVersionIsNoticedInAnySpellingAndInAPartThatWasCheckedBefore() {
        String parts = String.join(",", Collections.nCopies(20, "[\"" + "x".repeat(100) + "\"]"));
        for (String name : List.of("resourceVersion", "resourceVersio\\u006e")) {
            byte[] text =
                    "{\"metadata\":{\"%s\":\"1\",\"a\":[%s]}}"
                            .formatted(name, parts)
                            .getBytes(StandardCharsets.UTF_8);
            var series = new CompactText.Series(OpenSchema.WITHOUT_FIELDS);

            assertThat(series.check(text)).isEqualTo(Verdict.FITS);
            assertThat(series.check(text)).isEqualTo(Verdict.FITS);
        }
    }

    @Test
    void deepNestingIsLeftToTheParser() {
        assertThat(fits(("{\"a\":" + "[".repeat(100_000)).getBytes(StandardCharsets.UTF_8)))
                .isFalse();
    }

    private static boolean fits(byte[] text) {
        return check(text) != Verdict.UNFIT;
    }

    private static Verdict check(byte[] text) {
        return new CompactText.Series(OpenSchema.WITHOUT_FIELDS).check(text);
    }
}
