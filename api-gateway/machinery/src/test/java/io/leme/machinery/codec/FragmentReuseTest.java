package io.leme.machinery.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A writer that reuses fragments writes the bytes of one that does not.
class FragmentReuseTest {
    private static final long SEED = Long.getLong("seed", 45);
    private static final ProtobufWriter PLAIN = SampleObjects.WRITER;

    @ParameterizedTest
    @ValueSource(ints = {16 * 1024, 16 * 1024 * 1024})
    void versionsOfObjectsHaveTheBytesOfThePlainConversion(int limitBytes) {
        var random = new Random(SEED);
        var cache = new FragmentCache(limitBytes);
        ProtobufWriter reusing = PLAIN.reusing(cache);
        List<ObjectNode> objects = SampleObjects.trees();
        objects.add(pod(12));
        for (int step = 0; step < 600; step++) {
            ObjectNode object = objects.get(random.nextInt(objects.size()));
            change(object, random);
            byte[] json = step % 9 == 0 ? JsonText.pretty(object) : JsonText.compact(object);
            byte[] expected = PLAIN.write(json);
            for (int times = random.nextInt(5); times >= 0; times--) {
                assertThat(reusing.write(json))
                        .as("step %d of seed %d", step, SEED)
                        .isEqualTo(expected);
            }
        }
        assertThat(cache.bytes()).isBetween(8 * 1024L, (long) limitBytes);
    }

    @Test
    void equalTextInAnotherFieldIsNoHit() {
        ProtobufWriter reusing = PLAIN.reusing(new FragmentCache(1 << 20));
        ObjectNode pod = pod(12);
        ObjectNode spec = pod.withObjectProperty("spec");
        for (String field : List.of("initContainers", "ephemeralContainers", "volumes")) {
            spec.set(field, spec.get("containers"));
        }
        for (int i = 0; i < 8; i++) {
            assertThat(reusing.write(pod)).isEqualTo(PLAIN.write(pod));
        }
    }

    @Test
    void thePodsOfOneOwnerShareOneCopyOfWhatTheyHaveInCommon() {
        var cache = new FragmentCache(1 << 24);
        ProtobufWriter reusing = PLAIN.reusing(cache);
        ObjectNode pod = pod(100);
        for (int i = 0; i < 50; i++) {
            pod.withObjectProperty("spec").put("nodeName", "node-" + i);
            assertThat(reusing.write(pod)).isEqualTo(reusing.write(pod));
        }
        int length = JsonText.compact(pod).length;
        assertThat(cache.bytes()).isBetween((long) length, 3L * length);
    }

    private static ObjectNode pod(int variables) {
        ObjectNode pod = JsonNodeFactory.instance.objectNode();
        pod.put("kind", "Pod").put("apiVersion", "v1");
        ArrayNode containers = pod.putObject("spec").putArray("containers");
        ArrayNode env = containers.addObject().put("name", "main").putArray("env");
        for (int i = 0; i < variables; i++) {
            env.addObject().put("name", "VARIABLE_" + i).put("value", "value-" + i);
        }
        ObjectNode owned =
                pod.putObject("metadata")
                        .putArray("managedFields")
                        .addObject()
                        .putObject("fieldsV1");
        env.forEach(each ->
                owned.withObjectProperty("f:env")
                        .putObject("k:" + each)
                        .putArray("}")
                        .add(each.<JsonNode>deepCopy()));
        return pod;
    }

    /// Changes the end of a name, repeats or removes an element, or moves a field to the end.
    private static void change(ObjectNode object, Random random) {
        List<JsonNode> containers = new ArrayList<>();
        object.forEach(each -> collect(each, containers));
        switch (containers.get(random.nextInt(containers.size()))) {
            case ArrayNode list when list.size() > 3 -> list.remove(random.nextInt(list.size()));
            case ArrayNode list when !list.isEmpty() -> list.add(list.get(0).<JsonNode>deepCopy());
            case ObjectNode named when named.get("name") instanceof TextNode ->
                    named.put("name", "name-" + random.nextInt(3));
            case ObjectNode fields when !fields.isEmpty() -> {
                String first = fields.fieldNames().next();
                fields.set(first, fields.remove(first));
            }
            default -> {}
        }
    }

    private static void collect(JsonNode node, List<JsonNode> containers) {
        if (node.isContainerNode()) {
            containers.add(node);
            node.forEach(each -> collect(each, containers));
        }
    }
}
