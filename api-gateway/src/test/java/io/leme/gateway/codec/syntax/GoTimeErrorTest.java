package io.leme.gateway.codec.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GoTimeErrorTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2030/05/06|cannot parse \"/05/06\" as \"-\"",
                "2030-05-06 07:08:09Z|cannot parse \" 07:08:09Z\" as \"T\"",
                "2030-05-06T07:08:09.5|cannot parse \"\" as \"Z07:00\"",
                "2030-05-06T07:08:09Zx|extra text: \"x\""
            })
    void namesWhatIsMissing(String text, String error) {
        assertThat(GoTimeError.of(text, false)).endsWith(error);
    }
}
