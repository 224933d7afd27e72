package io.leme.gateway.kind.stored;

import static io.leme.gateway.kind.stored.StoreFixture.parse;
import static io.leme.gateway.kind.stored.StoreFixture.tree;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.storage.format.StorageEncoding;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.BundledText;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.NamespacedName;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class StorageVersionsTest {
    private static final StoreFixture STORE = new StoreFixture(StorageEncoding.JSON);

    @AfterAll
    static void close() {
        STORE.close();
    }

    /// The blocks of `older-versions.txt`.
    static Stream<String> cases() {
        return Stream.of(
                BundledText.read(StorageVersionsTest.class, "older-versions.txt")
                        .replaceAll("(?m)^#.*\n", "")
                        .split("\n\n"));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void anOlderVersionIsServedAsTheCurrentOne(String block) {
        List<String> lines = block.strip().lines().toList();
        String[] head = lines.getFirst().split(" ", -1);
        Resource resource = STORE.resource(head[0]);
        var name = new NamespacedName(resource.definition().namespaced() ? "default" : "", "a");
        ObjectNode stored =
                tree("{'kind':'%s','apiVersion':'%s'}"
                                .formatted(resource.definition().kind().kind(), head[1]))
                        .setAll(tree(lines.get(1)));
        stored.withObjectProperty("metadata").put("name", "a");
        List<byte[]> values = new ArrayList<>(List.of(JsonText.line(JsonText.compact(stored))));
        if (head.length == 2) {
            values.add(StoreFixture.protobuf(stored.toString()));
        }

        for (byte[] value : values) {
            STORE.put(resource.form().orElseThrow().storageKey() + name.path(), value);
            ObjectNode served = resource.get(name, "").tree();

            assertThat(GroupVersionKind.of(served)).isEqualTo(resource.definition().kind());
            for (String line : lines.subList(2, lines.size())) {
                String[] expected = line.split(" ", 2);
                assertThat(served.at(expected[0])).as(expected[0]).isEqualTo(parse(expected[1]));
            }
        }
    }

    @Test
    void theManagersOfABetaVersionKeepTheirFields() {
        STORE.putJson(
                "/registry/volumeattributesclasses/b",
                """
                {'kind':'VolumeAttributesClass','apiVersion':'storage.k8s.io/v1beta1',
                 'driverName':'d','parameters':{'a':'b'},
                 'metadata':{'name':'b','uid':'u','managedFields':[
                  {'manager':'m','operation':'Apply','apiVersion':'storage.k8s.io/v1beta1',
                   'fieldsType':'FieldsV1','fieldsV1':{'f:driverName':{}}}]}}
                """);
        long revision = STORE.keys.revision();

        ApiObject replaced =
                STORE.replace(
                        STORE.resource("volumeattributesclasses"), new NamespacedName("", "b"));

        assertThat(replaced.tree().at("/metadata/managedFields/0/manager").asText()).isEqualTo("m");
        assertThat(replaced.resourceVersion()).isEqualTo(revision);
    }

    @Test
    void anUpdateWithoutChangeMigratesAnOutdatedVersion() {
        String key = "/registry/leases/default/a";
        STORE.putJson(
                key,
                "{'kind':'Lease',"
                        + "'apiVersion':'coordination.k8s.io/v1beta1',"
                        + "'metadata':{'name':'a','namespace':'default',"
                        + "'uid':'u'},'spec':{}}");

        STORE.replace(STORE.resource("leases"), new NamespacedName("default", "a"));

        assertThat(STORE.text(key)).contains("\"coordination.k8s.io/v1\"");
    }
}
