package io.leme.machinery.codec;

import static org.assertj.core.api.Assertions.assertThatIOException;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextBodyReaderTest {
    @ParameterizedTest
    @ValueSource(strings = {"{\"a\":\"\\ud800\"}", "{\"a\":\"ÿ\"}"})
    void invalidUnicodeIsRefusedInYamlThatIsJson(String text) {
        byte[] body = text.getBytes(StandardCharsets.ISO_8859_1);
        var reader = new TextBodyReader();

        assertThatIOException().isThrownBy(() -> reader.readYaml(body));
        assertThatIOException().isThrownBy(() -> reader.readConfiguration(body));
    }
}
