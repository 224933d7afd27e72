package io.leme.machinery.codec.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.status.ApiException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TextTreeTest {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final List<String> TEXTS =
            List.of("", "a", "b", "}]\"{[", "\\", "é\n😀", "x".repeat(120));

    @Test
    void randomChangesGiveTheSameBytesAsInAParsedTree() throws IOException {
        for (int seed = 0; seed < 400; seed++) {
            byte[] text = JsonText.compact(object(new Random(seed), 4));
            ObjectNode original = TextTree.of(text);
            ObjectNode lazy = original.deepCopy();
            ObjectNode parsed = JsonText.parseStored(text);
            var forLazy = new Random(~seed);
            var forParsed = new Random(~seed);
            for (int step = 0; step < 6; step++) {
                change(lazy, forLazy);
                change(parsed, forParsed);

                assertThat(JsonText.compact(lazy))
                        .as("seed " + seed)
                        .isEqualTo(JsonText.compact(parsed));
                assertThat(lazy.equals(original))
                        .isEqualTo(parsed.equals(JsonText.parseStored(text)));
                lazy = step % 2 == 0 ? lazy : lazy.deepCopy();
            }
            assertThat(lazy.hashCode()).isEqualTo(parsed.hashCode());
            assertThat(JsonText.pretty(lazy)).isEqualTo(JsonText.pretty(parsed));
            assertThat(JsonText.compact(original)).isEqualTo(text);
        }
    }

    @Test
    void aTreeOfASeriesHasItsOwnTextWhateverCameBefore() throws IOException {
        var series = new TextTree.Series();
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            ObjectNode object = object(random, 4);
            for (int step = 0; step < 6; step++) {
                byte[] text = JsonText.compact(object);
                ObjectNode tree = series.of(text, random.nextInt(-1, 1));

                assertOwnDigests(tree);
                assertThat(JsonText.pretty(tree))
                        .as("seed " + seed)
                        .isEqualTo(JsonText.pretty(JsonText.parseStored(text)));
                change(object, random);
            }
        }
    }

    /// Checks each digest against its bytes, because validation skips parts with a known digest.
    private static void assertOwnDigests(JsonNode node) {
        SourceText part = SourceText.of(node);
        if (part != null) {
            int from = part.cursor().position();
            assertThat(part.digest())
                    .isEqualTo(TextDigest.of(part.cursor().text(), from, from + part.length()));
        }
        node.forEach(TextTreeTest::assertOwnDigests);
    }

    @Test
    void aPartThatIsNotReachedIsNeitherParsedNorWritten() {
        ObjectNode tree = TextTree.of(bytes("{\"a\":{\"no\" JSON},\"b\":{\"c\":1}}"));
        ObjectNode copy = tree.deepCopy();

        copy.withObjectProperty("b").put("c", 2);

        assertThat(JsonText.compact(copy))
                .isEqualTo(bytes("{\"a\":{\"no\" JSON},\"b\":{\"c\":2}}"));
        assertThat(copy.get("a").equals(tree.get("a"))).isTrue();
        assertThatThrownBy(() -> copy.get("a").size()).isInstanceOf(ApiException.class);
    }

    @Test
    void aTextWithUnbalancedBracketsIsRefused() {
        for (String text : List.of("{\"a\":{}", "{}}", "{\"a\":\"}")) {
            assertThatThrownBy(() -> TextTree.of(bytes(text))).isInstanceOf(ApiException.class);
        }
    }

    @Test
    void aSettledPartIsKnownByItsTextStepAndTypeUntilItChanges() {
        byte[] text = bytes("{\"a\":{\"b\":\"%s\"}}".formatted("x".repeat(1000)));
        var settled = new SettledParts();
        settled.add(TextTree.of(text).get("a"), "step", "type");
        ObjectNode part = TextTree.of(text.clone()).withObjectProperty("a");

        assertThat(settled.contains(part, "step", "type")).isTrue();
        assertThat(settled.contains(part, "other", "type")).isFalse();
        assertThat(settled.contains(part, "step", "other")).isFalse();
        assertThat(settled.contains(part.put("c", 1), "step", "type")).isFalse();
    }

    private static void change(JsonNode node, Random random) {
        List<JsonNode> inner = node.valueStream().filter(JsonNode::isContainerNode).toList();
        if (!inner.isEmpty() && random.nextInt(4) > 0) {
            change(inner.get(random.nextInt(inner.size())), random);
        } else if (node instanceof ObjectNode object) {
            changeFields(object, random);
        } else if (node instanceof ArrayNode array) {
            changeElements(array, random);
        }
    }

    private static void changeFields(ObjectNode object, Random random) {
        String name = text(random);
        JsonNode value = value(random, 1);
        switch (random.nextInt(8)) {
            case 0 -> object.remove(name);
            case 1 -> object.retain(name, text(random));
            case 2 -> object.removeIf(JsonNode::isTextual);
            case 3 ->
                    object.properties().stream()
                            .findFirst()
                            .ifPresent(each -> each.setValue(value));
            case 4 -> object.putIfAbsent(name, value);
            case 5 -> object.removeAll();
            default -> object.set(name, value);
        }
    }

    private static void changeElements(ArrayNode array, Random random) {
        int index = random.nextInt(array.size() + 1);
        JsonNode value = value(random, 1);
        switch (random.nextInt(array.size() > index ? 6 : 4)) {
            case 0 -> array.insert(index, value);
            case 1 -> array.removeIf(JsonNode::isTextual);
            case 2 -> array.addAll(List.of(value));
            case 3 -> array.removeAll();
            case 4 -> array.remove(index);
            default -> array.set(index, value);
        }
    }

    private static ObjectNode object(Random random, int depth) {
        ObjectNode object = NODES.objectNode();
        for (int i = random.nextInt(7); i > 0; i--) {
            object.set(text(random), value(random, depth - 1));
        }
        return object;
    }

    private static JsonNode value(Random random, int depth) {
        return switch (random.nextInt(depth > 0 ? 12 : 6)) {
            case 0 -> NODES.numberNode(random.nextInt(3) - 1);
            case 1 -> NODES.numberNode(Long.MAX_VALUE - random.nextInt(2));
            case 2 -> NODES.numberNode(random.nextInt(4) / 2.0);
            case 3 -> random.nextBoolean() ? NODES.nullNode() : NODES.booleanNode(true);
            case 4, 5 -> NODES.textNode(text(random));
            case 6, 7 -> NODES.arrayNode().addAll(object(random, depth).valueStream().toList());
            default -> object(random, depth);
        };
    }

    private static String text(Random random) {
        return TEXTS.get(random.nextInt(TEXTS.size()));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
