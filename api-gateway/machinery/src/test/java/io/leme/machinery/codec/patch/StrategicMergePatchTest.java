package io.leme.machinery.codec.patch;

import static io.leme.machinery.codec.syntax.SingleQuotedJson.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.CaseFile;
import io.leme.machinery.codec.schema.SharedSchemas;
import io.leme.machinery.meta.GroupVersionKind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The patches of `strategic-merges.txt`, whose head says how it is written.
class StrategicMergePatchTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final GroupVersionKind POD = new GroupVersionKind("", "v1", "Pod");

    private final PatchReader reader = new PatchReader(SharedSchemas.BUILT_IN);

    @Test
    void podsAreMergedAsInKubernetes() throws IOException {
        List<String> differences = new ArrayList<>();
        List<String> lines = CaseFile.lines(getClass(), "strategic-merges.txt");
        for (int i = 0; i < lines.size(); i += 3) {
            String patch = lines.get(i + 1).substring(2);
            ObjectNode expected = pod(lines.get(i + 2).substring(2));

            ObjectNode merged = read(pod(patch)).apply(pod(lines.get(i)));

            if (!merged.equals(expected)) {
                differences.add("\n" + patch + "\n  gives " + merged.path("spec"));
            }
        }

        assertThat(lines).hasSizeGreaterThan(40);
        assertThat(differences).isEmpty();
    }

    private ObjectPatch read(ObjectNode patch) throws IOException {
        return reader.read(PatchType.STRATEGIC_MERGE_PATCH, JSON.writeValueAsBytes(patch), POD);
    }

    private static ObjectNode pod(String spec) {
        return JSON.createObjectNode().set("spec", json(spec));
    }
}
