package io.leme.gateway.registry.generic;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.patch.PatchReader;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.codec.schema.ProtobufSchemas;
import io.leme.machinery.codec.schema.SharedSchemas;
import io.leme.machinery.codec.syntax.SingleQuotedJson;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.FieldValidation;
import io.leme.machinery.meta.option.WriteOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A write that parses, checks and encodes only what it touches has the same result, byte for byte,
/// as one that works on the whole tree. `-Dleme.writes=N` sends more than the usual random writes.
class PartialParsingTest {
    private static final int WRITES = Integer.getInteger("leme.writes", 200);
    private static final NamespacedName NAME = new NamespacedName("default", "a");
    private static final List<String> VALUES =
            List.of(
                    "null", "0", "-1", "7", "false", "true", "{}", "[]", "''", "'a'", "'b:2'",
                    "'0.5'", "'é<😀'", "'Never'");

    private final ProtobufSchemas schemas = SharedSchemas.BUILT_IN;
    private final RecordingEngine partial = new RecordingEngine(schemas, false);
    private final RecordingEngine whole = new RecordingEngine(schemas, true);

    @ParameterizedTest
    @CsvSource({"'',pods,1", "apps,deployments,2"})
    void randomWritesHaveTheResultsOfTheWholeWay(String group, String plural, int seed) {
        var resource = new GroupVersionResource(group, "v1", plural);
        var random = new Random(seed);
        ObjectNode first = group.isEmpty() ? pod() : deployment();
        send(
                resource,
                (to, context) ->
                        to.create(context, "default", first.deepCopy(), options("creator")));
        ObjectNode valid = current(resource);
        int changes = 0;
        for (int i = 0; i < WRITES; i++) {
            if (i % 10 == 9) {
                storeWithoutSomeField(resource, valid, random);
            }
            ObjectNode before = current(resource);
            send(resource, write(before, whole.resource(resource).definition().kind(), random));
            changes += before.equals(current(resource)) ? 0 : 1;
        }
        assertThat(changes).isBetween(WRITES / 10, WRITES * 9 / 10);
    }

    private void send(GroupVersionResource resource, RecordingEngine.Write write) {
        assertThat(partial.send(resource, write)).isEqualTo(whole.send(resource, write));
    }

    private ObjectNode current(GroupVersionResource resource) {
        return RecordingEngine.parsed(whole.resource(resource).get(NAME, ""));
    }

    /// It may lack a default, or be invalid.
    private void storeWithoutSomeField(
            GroupVersionResource resource, ObjectNode valid, Random random) {
        ObjectNode object = valid.deepCopy();
        ObjectMeta.of(object).set("resourceVersion", "");
        List<String> path = path(object, "spec", random);
        if (object.at(pointer(path.subList(0, path.size() - 1))) instanceof ObjectNode parent) {
            parent.remove(path.getLast());
        }
        String key = "/registry/%s/default/a".formatted(resource.resource());
        partial.store(key, object);
        whole.store(key, object);
    }

    private RecordingEngine.Write write(ObjectNode current, GroupVersionKind kind, Random random) {
        String top = pick(List.of("metadata", "spec", "spec", "status"), random);
        String subresource = top.equals("status") == (random.nextInt(5) > 0) ? "status" : "";
        List<String> path = path(current, top, random);
        if (random.nextInt(4) == 0) {
            path.set(path.size() - 1, pick(List.of("labels", "reason", "unknown"), random));
        }
        JsonNode value = json(pick(VALUES, random));
        WriteOptions options = options(pick(List.of("creator", "one", "two"), random));
        PatchType type = pick(List.of(PatchType.values()), random);
        JsonNode body =
                type == PatchType.JSON_PATCH
                        ? json(
                                "[{'op':'%s','path':'%s','value':%s}]"
                                        .formatted(
                                                pick(List.of("add", "replace", "remove"), random),
                                                pointer(path),
                                                value))
                        : fragment(current, path, value);
        if (type == PatchType.APPLY) {
            ObjectNode configuration =
                    current.objectNode()
                            .put("kind", kind.kind())
                            .put("apiVersion", kind.apiVersion());
            configuration.setAll((ObjectNode) body);
            ObjectMeta.of(configuration).set("name", "a");
            return (to, context) ->
                    to.apply(context, NAME, subresource, configuration.deepCopy(), options)
                            .object();
        }
        return (to, context) ->
                to.patch(
                                context,
                                NAME,
                                subresource,
                                new PatchReader(schemas).read(type, JsonText.compact(body), kind),
                                options)
                        .object();
    }

    /// A path to something that the object has, but not into its managed fields.
    private static List<String> path(ObjectNode object, String top, Random random) {
        List<String> path = new ArrayList<>(List.of(top));
        JsonNode node = object.path(top);
        while (!node.isEmpty() && (path.size() < 2 || random.nextInt(8) > 0)) {
            String step =
                    node.isArray()
                            ? Integer.toString(random.nextInt(node.size()))
                            : pick(node.propertyStream().map(Map.Entry::getKey).toList(), random);
            path.add(step.equals("managedFields") ? "labels" : step);
            node = object.at(pointer(path));
        }
        return path;
    }

    /// The objects and lists along a path, with the keys of their elements.
    private static JsonNode fragment(JsonNode node, List<String> path, JsonNode value) {
        if (path.isEmpty()) {
            return value;
        }
        JsonNode inner =
                fragment(node.at(pointer(path.subList(0, 1))), path.subList(1, path.size()), value);
        if (node instanceof ArrayNode list) {
            return list.arrayNode().add(inner);
        }
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        for (String key : List.of("name", "type", "containerPort")) {
            if (node.has(key)) {
                object.set(key, node.get(key));
            }
        }
        return object.set(path.getFirst(), inner);
    }

    private static ObjectNode pod() {
        return (ObjectNode)
                json(
                        ("{'kind':'Pod','apiVersion':'v1','spec':%s,"
                                        + "'metadata':{'name':'a','labels':{'a':'b'}}}")
                                .formatted(podSpec()));
    }

    private static ObjectNode deployment() {
        return (ObjectNode)
                json(
                        """
                        {'kind':'Deployment','apiVersion':'apps/v1','metadata':{'name':'a'},
                         'spec':{'selector':{'matchLabels':{'a':'b'}},
                           'template':{'metadata':{'labels':{'a':'b'}},'spec':%s}}}
                        """
                                .formatted(podSpec()));
    }

    /// Long enough at several levels for its parts to be remembered.
    private static String podSpec() {
        String variables =
                IntStream.range(0, 12)
                        .mapToObj(each ->
                                ("{'name':'V%d','valueFrom':"
                                                + "{'fieldRef':{'fieldPath':'metadata.name'}}}")
                                        .formatted(each))
                        .collect(Collectors.joining(","));
        String container =
                """
                {'name':'%s','image':'a:1','env':[%s],'ports':[{'containerPort':80}],
                 'resources':{'limits':{'cpu':'1'}},'readinessProbe':{'httpGet':{'port':80}}}
                """;
        return "{'containers':[%s,%s],'volumes':[{'name':'v','secret':{'secretName':'s'}}]}"
                .formatted(
                        container.formatted("c", variables), container.formatted("d", variables));
    }

    private static WriteOptions options(String manager) {
        return new WriteOptions(false, manager, FieldValidation.WARN, manager.equals("two"));
    }

    private static String pointer(List<String> path) {
        return "/" + String.join("/", path);
    }

    private static <T> T pick(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static JsonNode json(String text) {
        try {
            return JsonText.parseAny(SingleQuotedJson.bytes(text));
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }
}
