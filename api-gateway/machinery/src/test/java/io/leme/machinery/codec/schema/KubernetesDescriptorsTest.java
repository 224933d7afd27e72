package io.leme.machinery.codec.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.meta.BundledText;
import io.leme.machinery.meta.GroupVersionKind;
import java.util.List;
import org.junit.jupiter.api.Test;

class KubernetesDescriptorsTest {
    private final ProtobufSchemas schemas = ProtobufSchemas.load();

    @Test
    void everyFieldOfTheTablesIsInTheDescriptors() {
        String table = BundledText.read(JsonFieldTags.class, "json-facts.txt");
        var blocks = new TableBlocks(table);
        List<String> messages = table.lines().filter(line -> line.startsWith("k8s.io.")).toList();

        assertThat(messages).hasSizeGreaterThan(500);
        for (String name : messages) {
            MessageSchema message =
                    schemas.message(kindOf(name)).orElseThrow(() -> new AssertionError(name));
            assertThat(message.name()).isEqualTo(name);
            for (List<String> line : blocks.lines(name)) {
                if (!line.getFirst().equals("*")) {
                    assertThat(message.descriptor().findFieldByName(line.getFirst()))
                            .as("%s.%s", name, line.getFirst())
                            .isNotNull();
                }
            }
        }
    }

    @Test
    void aBetaVersionHasItsMapsAndTheMessagesOfOtherPackages() {
        ObjectSchema slice =
                schemas.find(new GroupVersionKind("discovery.k8s.io", "v1beta1", "Endpoint"))
                        .orElseThrow();
        ObjectSchema reference =
                schemas.find(new GroupVersionKind("", "v1", "ObjectReference")).orElseThrow();

        assertThat(slice.fields())
                .hasEntrySatisfying(
                        "topology",
                        field ->
                                assertThat(field.type())
                                        .isEqualTo(new FieldType.MapOf(FieldType.Scalar.STRING)))
                .hasEntrySatisfying(
                        "targetRef",
                        field ->
                                assertThat(field.type())
                                        .isEqualTo(new FieldType.Structure(reference)));
    }

    @Test
    void unknownVersionsAndKindsHaveNoSchema() {
        assertThat(schemas.find(new GroupVersionKind("apps", "v9", "Deployment"))).isEmpty();
        assertThat(schemas.find(new GroupVersionKind("apps", "v1beta2", "Boat"))).isEmpty();
    }

    private static GroupVersionKind kindOf(String message) {
        List<String> parts = List.of(message.split("\\.")).reversed();
        String group =
                switch (parts.get(2)) {
                    case "core" -> "";
                    case "apiserverinternal" -> "internal.apiserver.k8s.io";
                    default -> parts.get(2) + ".k8s.io";
                };
        return new GroupVersionKind(group, parts.get(1), parts.getFirst());
    }
}
