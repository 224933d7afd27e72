package io.leme.gateway.http.resource;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.http.Message;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.TestRequest;
import io.leme.gateway.http.request.NegotiatedMediaType;
import io.leme.gateway.http.request.RequestInfo;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceDefinitionBuilder;
import io.leme.gateway.registry.ResourceList;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.ProtobufWriter;
import io.leme.machinery.codec.Yaml;
import io.leme.machinery.codec.schema.ProtobufSchemas;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.NamespacedName;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ResponseEncoderTest {
    private static final String META = ";g=meta.k8s.io;v=v1";
    private static final ProtobufWriter WRITER = new ProtobufWriter(ProtobufSchemas.load());

    private final ResponseEncoder responses =
            new ResponseEncoder(WRITER, new SharedEncodings(), InstantSource.system());

    @ParameterizedTest
    @CsvSource({
        "harbour.example, Boat, pretty=false, true",
        "harbour.example, Boat, pretty=true, true",
        "apps, Deployment, pretty=false, false",
        "apps, Deployment, pretty=true, false"
    })
    void onlyItemsOfCustomKindsSayTheirKind(String group, String kind, String query, boolean said)
            throws IOException {
        var groupVersion = new GroupVersion(group, "v1");
        var definition = new ResourceDefinitionBuilder(groupVersion, "things", kind).build();
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        object.put("kind", kind).put("apiVersion", groupVersion.toString());
        object.putObject("metadata").put("name", "one");
        var list =
                new ResourceList(
                        groupVersion,
                        definition.listKind(),
                        7,
                        "",
                        OptionalLong.empty(),
                        List.of(ApiObject.own(object, 5)));
        ResourceCall call = call(definition, query);

        Reply reply =
                responses.list(
                        call,
                        responses.accepted(call, NegotiatedMediaType.ResponseKind.LIST),
                        list);

        JsonNode item = new ObjectMapper().readTree(((Reply.Full) reply).body()).at("/items/0");
        assertThat(item.path("kind").asText("")).isEqualTo(said ? kind : "");
        assertThat(item.path("apiVersion").asText("")).isEqualTo(said ? group + "/v1" : "");
        assertThat(item.at("/metadata/name").asText("")).isEqualTo("one");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 200})
    void aListInPiecesEqualsTheEncodingOfItsTree(int count) throws Exception {
        ResourceList list = maps(count);
        ObjectNode plain = JsonNodeFactory.instance.objectNode();
        plain.put("kind", "ConfigMapList").put("apiVersion", "v1");
        plain.putObject("metadata").put("resourceVersion", "7").put("continue", "next");
        plain.putArray("items");
        ObjectNode partial = plain.deepCopy().setAll(PartialObjectMetadata.list("v1"));
        for (ApiObject each : list.items()) {
            plain.withArrayProperty("items").add(each.copy().retain("metadata", "data"));
            partial.withArrayProperty("items")
                    .add(PartialObjectMetadata.ofMetadata(each.copy().get("metadata"), "v1"));
        }

        for (ObjectNode tree : List.of(plain, partial)) {
            String as = tree.equals(plain) ? "" : ";as=PartialObjectMetadataList" + META;
            assertThat(body(list, "json" + as, ""))
                    .isEqualTo(JsonText.line(JsonText.compact(tree)));
            assertThat(body(list, "json" + as, "pretty=1")).isEqualTo(JsonText.pretty(tree));
            assertThat(body(list, "yaml" + as, "")).isEqualTo(Yaml.text(tree));
            assertThat(body(list, "vnd.kubernetes.protobuf" + as, ""))
                    .isEqualTo(WRITER.write(tree));
        }
        JsonNode rows = JsonText.parseStored(body(list, "json;as=Table" + META, "")).get("rows");
        assertThat(rows.findValues("object")).containsExactlyElementsOf(partial.get("items"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "yaml", "vnd.kubernetes.protobuf", "json;as=Table" + META})
    void encodingEndsWhenTheClientHasLeft(String type) throws Exception {
        var writes = new AtomicInteger();

        ((Reply.Chunked) reply(maps(200), type, ""))
                .source()
                .writeTo(_ -> writes.incrementAndGet() < 2);

        assertThat(writes).hasValue(2);
    }

    @Test
    void encodingsAreSharedWithinALimitWhileThereAreSeveralReaders() throws IOException {
        ApiObject object = maps(1).items().getFirst();
        var cache = new EncodingCache(15_000);
        Function<String, byte[]> get = form -> cache.get(object, form, () -> new byte[10_000]);
        cache.join();
        cache.join();

        byte[] first = get.apply("a");
        assertThat(get.apply("a")).isSameAs(first);
        assertThat(get.apply("b")).isNotSameAs(first);
        byte[] again = get.apply("a");
        assertThat(again).isNotSameAs(first);
        cache.leave();
        cache.join();
        assertThat(get.apply("a")).isNotSameAs(again);
    }

    private static ResourceList maps(int count) throws IOException {
        List<ApiObject> items = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            ObjectNode map = JsonNodeFactory.instance.objectNode();
            map.put("kind", "ConfigMap").put("apiVersion", "v1");
            map.putObject("metadata")
                    .put("name", "m" + i)
                    .putObject("annotations")
                    .put("a", "{ä\"\\\n".repeat(200));
            map.putObject("data").put("number", "1").put("empty", "");
            items.add(ApiObject.stored(new NamespacedName("", "m" + i), JsonText.compact(map), 5));
        }
        return new ResourceList(
                new GroupVersion("", "v1"),
                "ConfigMapList",
                7,
                "next",
                OptionalLong.empty(),
                items);
    }

    private Reply reply(ResourceList list, String type, String query) {
        var definition =
                new ResourceDefinitionBuilder(list.groupVersion(), "configmaps", "ConfigMap")
                        .build();
        var negotiated =
                NegotiatedMediaType.negotiate(
                        "application/" + type, NegotiatedMediaType.ResponseKind.LIST, true);
        return responses.list(call(definition, query), negotiated, list);
    }

    private byte[] body(ResourceList list, String type, String query) throws InterruptedException {
        Reply reply = reply(list, type, query);
        if (list.items().size() <= 1) {
            return ((Reply.Full) reply).body();
        }
        var body = new ByteArrayOutputStream();
        ((Reply.Chunked) reply)
                .source()
                .writeTo(messages -> {
                    assertThat(Message.size(messages)).isLessThanOrEqualTo(64 * 1024);
                    messages.forEach(each -> body.writeBytes(each.body()));
                    return true;
                });
        return body.toByteArray();
    }

    private static ResourceCall call(ResourceDefinition definition, String query) {
        var request = new TestRequest("GET", "/?" + query);
        var info =
                new RequestInfo.OfResource(
                        "/",
                        "list",
                        definition.resource().group(),
                        "v1",
                        "",
                        definition.resource().resource(),
                        "",
                        "",
                        new RequestInfo.Shape(
                                false, false, List.of(definition.resource().resource())));
        return new ResourceCall(request.exchange(), info, () -> definition);
    }
}
