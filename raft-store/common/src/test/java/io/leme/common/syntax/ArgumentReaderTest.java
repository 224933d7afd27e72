package io.leme.common.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ArgumentReaderTest {
    @Test
    void aValueFollowsTheFirstEqualsSignOrIsTheNextWord() {
        var reader = new ArgumentReader(List.of("--a=b=c", "--a=", "--a", "--b", "--a"));

        assertThat(reader.value(reader.next(), false)).contains("b=c");
        assertThat(reader.value(reader.next(), false)).contains("");
        assertThat(reader.value(reader.next(), false)).contains("--b");
        assertThat(reader.value(reader.next(), false)).isEmpty();
    }

    @Test
    void aSwitchNeverTakesTheNextWord() {
        var reader = new ArgumentReader(List.of("--a=false", "--a", "false"));

        assertThat(reader.value(reader.next(), true)).contains("false");
        assertThat(reader.value(reader.next(), true)).contains("true");
        assertThat(reader.next().word()).isEqualTo("false");
    }

    @Test
    void anUnknownFlagTakesOnlyAWordWithoutADash() {
        var reader = new ArgumentReader(List.of("--a", "--b", "value", "--c=1", "word"));

        reader.skipValue(reader.next());
        reader.skipValue(reader.next());
        reader.skipValue(reader.next());

        assertThat(reader.next().word()).isEqualTo("word");
    }
}
