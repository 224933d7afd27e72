package io.leme.machinery.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class YamlTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "22:30",
                "-1:02:03.5",
                "2026-01-31",
                "2026-01-31T10:00:00Z",
                "2001-1-4 2:59:43.10 -5",
                "=",
                "<<",
                "0x_",
                "0b_",
                "._",
                "1e3",
                "0o17",
                "y",
                "~"
            })
    void aTextThatAnyVersionOfYamlGivesATypeIsQuoted(String text) throws IOException {
        String field = "\"%s\": \"%s\"".formatted(text, text);

        assertThat(yaml(field)).isEqualTo(field);
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.1", "500m", "nginx:1.27", "2026-01-31-backup"})
    void otherTextsStayPlain(String text) throws IOException {
        assertThat(yaml("\"a\":\"" + text + "\"")).isEqualTo("a: " + text);
    }

    @ParameterizedTest
    @CsvSource({"1e21,1.0e+21", "1e-7,1.0e-7", "12345678.5,1.23456785e+7", "0.5,0.5"})
    void anExponentHasAPointAndASign(String json, String written) throws IOException {
        assertThat(yaml("\"a\":" + json)).isEqualTo("a: " + written);
    }

    private static String yaml(String field) throws IOException {
        var out = new ByteArrayOutputStream();
        Yaml.write(("{" + field + "}").getBytes(StandardCharsets.UTF_8), out);
        return out.toString(StandardCharsets.UTF_8).strip();
    }
}
