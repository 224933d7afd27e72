package io.leme.gateway.kind.custom.story;

import static io.leme.gateway.kind.custom.story.StoryServer.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.leme.machinery.codec.ObjectDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A definition that changes at random, and values for its objects.
final class RandomDefinition {
    private static final JsonNode CHOICES = choices();

    private final Random random;
    private final List<String> fields = new ArrayList<>(List.of("colour"));

    /// The properties of `spec` in each version.
    private final Map<String, ObjectNode> versions = new TreeMap<>();

    private final Set<String> unserved = new HashSet<>();

    /// Versions that objects or their managers may have. They stay in the definition.
    private final Set<String> used = new HashSet<>(Set.of("v1"));

    private String storage = "v1";
    private JsonNode status;
    private boolean subresource;
    private boolean webhook;

    RandomDefinition(Random random) {
        this.random = random;
        List<String> others = new ArrayList<>(List.of("a", "i", "m", "o", "l", "s", "f"));
        Collections.shuffle(others, random);
        fields.addAll(others.subList(0, 3));
        ObjectNode first = JsonNodeFactory.instance.objectNode();
        fields.forEach(field -> first.set(field, any(CHOICES.at("/fields/" + field + "/schemas"))));
        versions.put(storage, first);
        if (random.nextBoolean()) {
            versions.put("v2", first.deepCopy());
        }
        status = any(CHOICES.get("statuses"));
        subresource = random.nextBoolean();
        webhook = random.nextInt(3) == 0;
    }

    private static JsonNode choices() {
        try (InputStream text = RandomDefinition.class.getResourceAsStream("fields.yaml")) {
            return ObjectDecoder.readConfiguration(text.readAllBytes());
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    void change() {
        switch (random.nextInt(14)) {
            case 0, 1 -> changeVersions();
            case 2, 3, 4 -> {
                storage = any(List.copyOf(versions.keySet()));
                used.add(storage);
            }
            case 5 -> webhook = !webhook;
            case 6 -> {
                status = any(CHOICES.get("statuses"));
                subresource = random.nextBoolean();
            }
            default -> changeField();
        }
    }

    private void changeVersions() {
        String version = any(List.of("v1", "v2", "v2", "v3"));
        if (!versions.containsKey(version)) {
            versions.put(version, versions.get(storage).deepCopy());
        } else if (!unserved.remove(version) && served().size() > 1) {
            if (used.contains(version)) {
                unserved.add(version);
            } else {
                versions.remove(version);
            }
        }
    }

    private void changeField() {
        String field = any(fields);
        JsonNode schema = any(CHOICES.at("/fields/" + field + "/schemas"));
        boolean removed = random.nextInt(6) == 0;
        List<ObjectNode> all = List.copyOf(versions.values());
        for (ObjectNode each : random.nextInt(3) == 0 ? List.of(any(all)) : all) {
            if (removed) {
                each.remove(field);
            } else {
                each.set(field, schema);
            }
        }
    }

    List<String> served() {
        return versions.keySet().stream().filter(each -> !unserved.contains(each)).toList();
    }

    String storage() {
        return storage;
    }

    boolean hasSubresource() {
        return subresource;
    }

    /// The name of a field in a version.
    String name(String field, String version) {
        return field.equals("colour") && webhook && version.equals("v2") ? "color" : field;
    }

    /// @param mark the name of the first column, which shows that this `spec` is served
    ObjectNode spec(String mark, JsonNode clientConfig) {
        var spec =
                (ObjectNode)
                        json("{'scope':'Namespaced','names':{'plural':'things','kind':'Thing'}}");
        versions.keySet().forEach(each -> spec.withArray("versions").add(version(each, mark)));
        List<JsonNode> schemas = spec.findValues("openAPIV3Schema");
        if (schemas.size() > 1 && Set.copyOf(schemas).size() == 1) {
            ((ObjectNode) schemas.getLast()).put("description", "another schema");
        }
        ObjectNode conversion =
                spec.putObject("conversion")
                        .put("strategy", webhook ? "Webhook" : "None")
                        .putNull("webhook");
        if (webhook) {
            conversion
                    .putObject("webhook")
                    .setAll(
                            Map.of(
                                    "clientConfig",
                                    clientConfig,
                                    "conversionReviewVersions",
                                    json("['v1']")));
        }
        return spec;
    }

    /// A schema whose default is not valid.
    JsonNode refusedSchema() {
        return any(CHOICES.get("refused"));
    }

    private ObjectNode version(String name, String mark) {
        ObjectNode version =
                JsonNodeFactory.instance
                        .objectNode()
                        .put("name", name)
                        .put("served", !unserved.contains(name))
                        .put("storage", name.equals(storage));
        ObjectNode root =
                version.withObject("/schema/openAPIV3Schema")
                        .put("type", "object")
                        .putObject("properties")
                        .set("status", status);
        ObjectNode properties =
                root.putObject("spec").put("type", "object").putObject("properties");
        versions.get(name)
                .forEachEntry((field, schema) -> properties.set(name(field, name), schema));
        // kube-apiserver wants versions to differ in both schema and selectable fields, or in
        // neither.
        Stream.of("v1", "v2", "v3").forEach(each -> root.putObject(each).put("type", "string"));
        ArrayNode selectable = version.putArray("selectableFields");
        selectable.addObject().put("jsonPath", "." + name);
        if (versions.get(name).has("colour")) {
            selectable.addObject().put("jsonPath", ".spec." + name("colour", name));
        }
        if (subresource) {
            version.putObject("subresources").putObject("status");
        }
        ArrayNode columns = version.putArray("additionalPrinterColumns");
        columns.addObject().put("name", mark).put("type", "integer").put("jsonPath", ".spec.i");
        for (int i = 0; i < 4; i++) {
            columns.addObject()
                    .put("name", "c" + i)
                    .put("type", "string")
                    .set("jsonPath", any(CHOICES.get("columns")));
        }
        return version;
    }

    /// The `spec` of an object that is written in a version. Most are valid.
    ObjectNode values(String version) {
        used.add(version);
        ObjectNode spec = JsonNodeFactory.instance.objectNode();
        for (String field : fields) {
            JsonNode schema = versions.get(version).path(field);
            if (random.nextInt(10) < (schema.isMissingNode() ? 1 : 6)) {
                JsonNode value = any(CHOICES.at("/fields/" + field + "/values"));
                if (schema.path("type").asText().equals("string")) {
                    value = TextNode.valueOf(value.asText());
                }
                spec.set(name(field, version), random.nextInt(20) == 0 ? NullNode.instance : value);
            }
        }
        return spec;
    }

    <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private JsonNode any(JsonNode choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
