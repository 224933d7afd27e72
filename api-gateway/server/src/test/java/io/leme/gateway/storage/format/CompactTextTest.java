package io.leme.gateway.storage.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.codec.JsonText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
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
    void deepNestingIsLeftToTheParser() {
        assertThat(fits(("{\"a\":" + "[".repeat(100_000)).getBytes(StandardCharsets.UTF_8)))
                .isFalse();
    }

    private static boolean fits(byte[] text) {
        return CompactText.fits(text, OpenSchema.WITHOUT_FIELDS);
    }
}
