package io.leme.machinery.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.fixtures.fuzz.FuzzInputs;
import io.leme.fixtures.fuzz.FuzzTarget;
import io.leme.machinery.codec.syntax.YamlReader;
import io.leme.machinery.codec.text.LazyTree;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Any text as a key and a string, and any tree that the input is read as, are written as YAML and
/// as JSON, and read again as the same. Custom resources can hold all of them.
class YamlTreeFuzzTest implements FuzzTarget {
    @Override
    public List<byte[]> seeds() {
        return FuzzInputs.texts(
                "0x1F",
                "0o17",
                "-0b1_0",
                "+1_000.5e+3",
                ".5",
                "12:30",
                "~",
                "Yes",
                "2030-01-01",
                "a\n b\n",
                "\"\\u00e4\\t\\N\"",
                "[&a {b: 1}, *a, {<<: *a}, !!float 1, '<<', =]");
    }

    @Override
    public boolean accepts(byte[] input) throws IOException {
        String text = new String(input, UTF_8);
        ObjectNode object = JsonNodeFactory.instance.objectNode().put(text, text);
        checkRoundTrips(object);
        try {
            object.removeAll().set("value", YamlReader.read(input).tree());
        } catch (IOException refused) {
            return false;
        }
        checkRoundTrips(object);
        return true;
    }

    @ParameterizedTest
    @ValueSource(strings = {"0o17", "1_000", "1e40_0", ".inf", "<<", "a\u0085b", "a\n\u0085"})
    void aStringIsQuotedIfItWouldBeReadAsSomethingElse(String text) throws IOException {
        checkRoundTrips(JsonNodeFactory.instance.objectNode().put(text, text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"\\u", "\"\\UFFFFFFFF\"", "\"\\ud800\""})
    void anEscapeThatIsNoCharacterIsRefused(String text) throws IOException {
        assertThat(accepts(FuzzInputs.bytes(text))).isFalse();
    }

    private static void checkRoundTrips(ObjectNode object) throws IOException {
        SampleObjects.assertSame(LazyTree.of(JsonText.compact(object)), object);
        SampleObjects.assertSame(YamlReader.read(Yaml.text(object)).tree(), object);
    }

    @Override
    public long maxAllocatedBytes(int inputBytes) {
        return (2 << 20) + 5000L * inputBytes;
    }

    @Override
    public int inputsPerRound() {
        return 500;
    }
}
