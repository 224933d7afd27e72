package io.leme.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JsonTest {
    @Test
    void readsFieldsByTheirPath() {
        Json json =
                Json.parse(
                        """
                        {"spec": {"ports": [{"nodePort": 30080}, {"name": "a\\n\\u003c\\"}"}],
                                  "none": null, "open": true, "empty": {}}}
                        """);

        assertThat(json.items("spec", "ports"))
                .map(port -> port.text("nodePort") + port.text("name"))
                .containsExactly("30080", "a\n<\"}");
        assertThat(json.text("spec", "open")).isEqualTo("true");
        assertThat(json.text("spec", "none")).isEmpty();
        assertThat(json.items("status", "conditions")).isEmpty();
    }

    @Test
    void readsWhatItWrites() {
        String text = Json.write(Map.of("a", List.of("\"\\\n", Long.MIN_VALUE)));

        assertThat(Json.parse(text).items("a"))
                .map(item -> item.text())
                .containsExactly("\"\\\n", "-9223372036854775808");
    }

    @Test
    void refusesOtherText() {
        for (String text : List.of("", "ok", "{\"a\":", "[1", "{a:1}", "\"\\x\"", "[}")) {
            assertThatIllegalStateException().isThrownBy(() -> Json.parse(text));
        }
    }
}
