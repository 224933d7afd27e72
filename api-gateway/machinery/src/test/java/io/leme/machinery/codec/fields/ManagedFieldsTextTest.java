package io.leme.machinery.codec.fields;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.schema.SharedSchemas;
import io.leme.machinery.codec.text.SourceText;
import io.leme.machinery.codec.text.TextTree;
import io.leme.machinery.meta.GroupVersionKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/// What a write leaves as text.
class ManagedFieldsTextTest {
    private static final String WEB =
            "{'metadata':{'name':'a'},'spec':{'replicas':2,'template':{'spec':{'containers':"
                    + "[{'name':'web','image':'web:1','ports':[{'containerPort':80}]}]}}}}";

    private final ManagedFields owners =
            new ManagedFields(
                    SharedSchemas.BUILT_IN
                            .find(new GroupVersionKind("apps", "v1", "Deployment"))
                            .orElseThrow(),
                    "apps/v1");

    @Test
    void anUpdateReadsTheFieldsOfOthersOnlyAlongTheChangedPaths() {
        String text = owners.apply(null, tree(WEB), writer("one", 1), false).toString();
        String unreadable = "\"f:template\":{unreadable";
        ObjectNode live = textTree(text.replace("\"f:template\":{", unreadable));
        ObjectNode changed = live.deepCopy();
        changed.withObjectProperty("spec").put("replicas", 5);

        owners.track(live, changed, writer("two", 2));

        assertThat(new String(JsonText.compact(changed), StandardCharsets.UTF_8))
                .contains("{\"f:spec\":{" + unreadable, "{\"f:spec\":{\"f:replicas\":{}}}");
    }

    @Test
    void anApplyOfAnotherValueLeavesTheRestAndItsOwnFieldsAsText() {
        ObjectNode live =
                textTree(owners.apply(null, tree(WEB), writer("one", 1), false).toString());
        ObjectNode configuration =
                textTree(tree(WEB.replace("'replicas':2", "'replicas':3")).toString());

        ObjectNode applied = owners.apply(live, configuration, writer("one", 2), false);

        assertThat(applied.at("/spec/replicas").asInt()).isEqualTo(3);
        for (String part : List.of("/spec/template", "/metadata/managedFields/0/fieldsV1")) {
            assertThat(SourceText.of(applied.at(part)))
                    .isNotNull()
                    .isEqualTo(SourceText.of(live.at(part)));
        }
    }

    private static ObjectNode textTree(String json) {
        return TextTree.of(json.getBytes(StandardCharsets.UTF_8));
    }

    private static ManagedFields.Writer writer(String name, int second) {
        return new ManagedFields.Writer(
                name, "", time(second), List.of("status"), List.of(List.of()));
    }

    private static String time(int second) {
        return "2026-11-23T00:00:0" + second + "Z";
    }

    private static ObjectNode tree(String json) {
        try {
            return (ObjectNode)
                    new ObjectMapper().readTree(json.replace("\\'", "\\\"").replace('\'', '"'));
        } catch (IOException broken) {
            throw new AssertionError(broken);
        }
    }
}
