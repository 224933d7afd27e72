package io.leme.gateway.http.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.JsonText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;

class StorageClassTableTest extends EngineFixture {
    private final Resource classes = resource("storage.k8s.io", "storageclasses");

    @Test
    void onlyTheDefaultClassInEffectIsShownAsSuch() throws IOException {
        ApiObject older = defaultClass("a");
        advance(Duration.ofMinutes(1));
        List<ApiObject> all = List.of(older, defaultClass("b"), defaultClass("c"));
        var converter =
                new TableConverter(
                        classes.definition(),
                        "v1",
                        TableConverter.Included.NONE,
                        InstantSource.fixed(NOW));
        var json = new ByteArrayOutputStream();

        converter.table(tree("{}"), all, new EncodingCache(0)).writeJson(json);

        assertThat(JsonText.parseStored(json.toByteArray()).path("rows"))
                .map(row -> row.at("/cells/0").asText())
                .containsExactly("a", "b (default)", "c");
    }

    private ApiObject defaultClass(String name) {
        return createIn(
                classes,
                "",
                "{'provisioner':'p','metadata':{'name':'"
                        + name
                        + "','annotations':"
                        + "{'storageclass.kubernetes.io/is-default-class':'true'}}}");
    }
}
