package io.leme.gateway.storage.format;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.stored.RecordedCluster;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.codec.schema.ProtobufSchemas;
import io.leme.machinery.codec.schema.SharedSchemas;
import io.leme.machinery.meta.GroupVersionKind;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OwnJsonTest {
    private final ProtobufSchemas schemas = SharedSchemas.BUILT_IN;

    /// A text that is not recognized would still be served, but parsed at each read.
    @Test
    void theTextOfEveryKindIsRecognizedByAGatewayThatDidNotWriteIt() {
        List<JsonNode> objects =
                RecordedCluster.values().stream()
                        .map(RecordedCluster.Value::answer)
                        .filter(each -> !each.isEmpty() && schema(each).isPresent())
                        .toList();

        assertThat(objects)
                .hasSizeGreaterThan(60)
                .allMatch(each ->
                        new OwnJson("{", schema(each).orElseThrow())
                                .recognizes(JsonText.compact(each)));
    }

    private Optional<ObjectSchema> schema(JsonNode object) {
        return schemas.find(GroupVersionKind.of((ObjectNode) object));
    }
}
