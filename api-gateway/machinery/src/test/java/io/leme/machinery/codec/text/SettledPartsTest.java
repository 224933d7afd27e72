package io.leme.machinery.codec.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class SettledPartsTest {
    private static final Object STEP = new Object();
    private static final Object TYPE = new Object();

    private final SettledParts settled = new SettledParts();

    @Test
    void aPairIsKnownOnlyWithBothOfItsTexts() {
        settled.add(part("a", 1), part("b", 1), STEP, TYPE);

        assertThat(settled.contains(part("a", 1), part("b", 1), STEP, TYPE)).isTrue();
        assertThat(settled.contains(part("a", 1), part("c", 1), STEP, TYPE)).isFalse();
        assertThat(settled.contains(part("b", 1), part("a", 1), STEP, TYPE)).isFalse();
        assertThat(settled.contains(part("a", 1), STEP, TYPE)).isFalse();
    }

    @Test
    void deeplyNestedPartsAreNotLookedUp() {
        settled.add(part("a", 1), STEP, TYPE);

        assertThat(settled.contains(part("a", 16), STEP, TYPE)).isTrue();
        assertThat(settled.contains(part("a", 17), STEP, TYPE)).isFalse();
    }

    private static JsonNode part(String letter, int depth) {
        String text =
                "{\"x\":".repeat(depth) + "[\"" + letter.repeat(1000) + "\"]" + "}".repeat(depth);
        return TextTree.of(text.getBytes(StandardCharsets.UTF_8)).at("/x".repeat(depth));
    }
}
