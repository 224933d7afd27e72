package io.leme.machinery.codec.syntax;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The expectations are what kube-apiserver 1.36 makes of the same texts.
class YamlReaderTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "0644|420",
                "0o644|420",
                "0x1A4|420",
                "0b110|6",
                "1_0|10",
                "08|8",
                "+5|5",
                "-5|-5",
                "6.0|6",
                "1.5|1.5",
                "1e2|100",
                "9223372036854775808|9223372036854775808",
                "1:30|\"1:30\"",
                "2024-01-01|\"2024-01-01\"",
                "1.2.3|\"1.2.3\"",
                "-a|\"-a\"",
                "y|true",
                "\"y\"|\"y\"",
                "Off|false",
                "~|null",
                "!!str 5|\"5\"",
                "!!binary aGk=|\"hi\"",
                "!foo {a: b}|{\"a\":\"b\"}"
            })
    void scalarsHaveTheTypesOfKubernetes(String yaml, String json) throws IOException {
        assertThat(read("v: " + yaml)).isEqualTo("{\"v\":" + json + "}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "a: &x {b: 1};c: *x|{\"a\":{\"b\":1},\"c\":{\"b\":1}}",
                "a: &x {b: 1, c: 2};d: {<<: *x, c: 3}|{\"a\":{\"b\":1,\"c\":2},\"d\":{\"c\":3,"
                        + "\"b\":1}}",
                "a: {<<: [{b: 1}, {b: 2, c: 3}]}|{\"a\":{\"b\":1,\"c\":3}}",
                "a: {\"<<\": 1}|{\"a\":{\"<<\":1}}",
                "a: b;---|{\"a\":\"b\"}",
                "a: b;---;c: d|{\"a\":\"b\"}",
                "a: b;...|{\"a\":\"b\"}",
                "--- {a: b}|{\"a\":\"b\"}",
                "? a;: b|{\"a\":\"b\"}",
                "{2: a, true: b, 1.5: c}|{\"2\":\"a\",\"true\":\"b\",\"1.5\":\"c\"}",
                "# nothing|{}"
            })
    void documentsAreReadAsInKubernetes(String yaml, String json) throws IOException {
        assertThat(read(yaml.replace(';', '\n'))).isEqualTo(json);
    }

    @Test
    void tabsMaySeparateButNotIndent() throws IOException {
        assertThat(read("a:\t\tb\nc: d\te\nf: {g:\th}\t# i\n"))
                .isEqualTo("{\"a\":\"b\",\"c\":\"d\\te\",\"f\":{\"g\":\"h\"}}");
        assertThatThrownBy(() -> read("a:\n\tb: c"))
                .hasMessage("yaml: line 2: found character that cannot start any token");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aByteOrderMarkNamesTheEncoding(String charset) throws IOException {
        byte[] text = "\uFEFFa: \u00e9".getBytes(Charset.forName(charset));

        assertThat(YamlReader.read(text).tree().path("a").asText()).isEqualTo("\u00e9");
    }

    @Test
    void anInvalidEncodingIsNamed() {
        assertThatThrownBy(() -> YamlReader.read(new byte[] {'a', ':', ' ', -1}))
                .hasMessageContaining("invalid UTF-8");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "a: *b|yaml: unknown anchor 'b' referenced",
                "a: &a [*a]|yaml: anchor 'a' value contains itself",
                "a: .inf|json: unsupported value: .inf",
                "{~: a}|yaml: invalid map key: null",
                "{[a]: b}|yaml: invalid map key: [\"a\"]",
                "{<<: a}|yaml: map merge requires map or sequence of maps as the value",
                "a: \"\\q\"|yaml: line 1: found unknown escape character",
                "a: b;  c: d|yaml: line 2: mapping values are not allowed in this context",
                "a: {b|yaml: line 1: did not find expected ',' or '}'"
            })
    void errorsNameLineAndCause(String yaml, String message) {
        assertThatThrownBy(() -> read(yaml.replace(';', '\n'))).hasMessage(message);
    }

    @Test
    void aliasesOfAliasesAreLimited() {
        StringBuilder yaml = new StringBuilder("a0: &a0 [1,1,1,1,1,1,1,1,1,1]\n");
        for (int i = 1; i < 9; i++) {
            yaml.append("a%d: &a%d [".formatted(i, i));
            yaml.append("*a%d,".formatted(i - 1).repeat(10)).append("]\n");
        }

        assertThatThrownBy(() -> read(yaml.toString()))
                .hasMessage("yaml: document contains excessive aliasing");
    }

    @Test
    void aFieldThatIsThereTwiceIsReported() throws IOException {
        TreeReader.Read read =
                YamlReader.read("a:\n- b: 1\n  b: 2\n".getBytes(StandardCharsets.UTF_8));

        assertThat(read.problems())
                .singleElement()
                .asString()
                .matches("line \\d: key \"b\" already set in map");
        assertThat(read.tree()).hasToString("{\"a\":[{\"b\":2}]}");
    }

    private static String read(String yaml) throws IOException {
        byte[] text = yaml.getBytes(StandardCharsets.UTF_8);
        return JSON.writeValueAsString(YamlReader.read(text).tree());
    }
}
