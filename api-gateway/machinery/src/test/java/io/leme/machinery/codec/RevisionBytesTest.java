package io.leme.machinery.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.schema.SharedSchemas;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class RevisionBytesTest {
    @Test
    void theDataOfARevisionIsSentWithTheEscapesOfGoAndItsKeysInTheirOrder() {
        ObjectNode revision = JsonNodeFactory.instance.objectNode();
        revision.put("kind", "ControllerRevision").put("apiVersion", "apps/v1");
        revision.putObject("data").put("z", "<&> é😀 \u001b\u2028\t\"").put("a", 1);

        byte[] message = new ProtobufWriter(SharedSchemas.BUILT_IN).write(revision);

        assertThat(new String(message, StandardCharsets.UTF_8))
                .contains("{\"z\":\"\\u003c\\u0026\\u003e é😀 \\u001b\\u2028\\t\\\"\",\"a\":1}");
    }
}
