package io.leme.machinery.codec;

import static io.leme.machinery.codec.syntax.SingleQuotedJson.bytes;
import static io.leme.machinery.meta.ExpectedRefusal.refusalOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.codec.patch.PatchReader;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.codec.schema.ProtobufSchemas;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.memory.Reservation;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.option.FieldValidation;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/// Bodies that stand for much more memory or work than their length suggests.
class LargeBodiesTest {
    private static final GroupVersionKind POD = new GroupVersionKind("", "v1", "Pod");
    private static final ProtobufSchemas SCHEMAS = ProtobufSchemas.load();

    @Test
    void yamlIsRefusedBeforeItsEndIsRead() {
        for (String yaml :
                List.of(
                        "a:\n" + "- {}\n".repeat(10_000),
                        "a: [" + "1,".repeat(30_000) + "]\n",
                        "a: &a " + "x".repeat(10_000) + "\nb: [" + "*a,".repeat(1000) + "]\n")) {
            assertTooLarge(() -> decode(BodyFormat.YAML, yaml + "]broken"));
        }
    }

    @Test
    void yamlThatIsReadAgainForItsTabsIsChargedOnce() {
        String yaml = "a:\n" + "- {}\n".repeat(500) + "b:\t\t\t\t\t\tc\n";

        assertThat(charged(() -> decode(BodyFormat.YAML, yaml)).warnings()).hasSize(2);
    }

    @Test
    void nestedYamlKeysCountAsDepth() {
        assertThatThrownBy(() -> decode(BodyFormat.YAML, "? ".repeat(50_000)))
                .hasMessageContaining("exceeded max depth");
    }

    @Test
    void protobufIsChargedBeforeItIsParsed() throws IOException {
        for (String fields :
                List.of(
                        "'spec':{'containers':[" + "{},".repeat(5000) + "{}]}",
                        "'metadata':{'finalizers':[" + "'',".repeat(30_000) + "'']}",
                        "'metadata':{'managedFields':[{'fieldsV1':{'a':["
                                + "{},".repeat(5000)
                                + "{}]}}]}")) {
            byte[] body =
                    new ProtobufWriter(SCHEMAS)
                            .write(
                                    JsonText.parseStored(
                                            bytes(
                                                    "{'kind':'Pod','apiVersion':'v1',"
                                                            + fields
                                                            + "}")));

            assertTooLarge(() ->
                    new ObjectDecoder(new KindSchemas(SCHEMAS))
                            .decode(BodyFormat.PROTOBUF, body, POD, FieldValidation.WARN));
        }
    }

    @Test
    void patchesThatMultiplyTheirWorkAreRefused() throws IOException {
        ObjectNode pod =
                JsonText.parseStored(
                        bytes("{'spec':{'containers':[]},'a':[" + "1,".repeat(5000) + "1]}"));
        String copy = "{'op':'copy','from':'/a','path':'/a/-'}";
        String moves =
                "{'op':'move','from':'/a','path':'/spec/a'},"
                        + "{'op':'move','from':'/spec/a','path':'/a'}";
        String merges =
                "{'spec':{'containers':" + Collections.nCopies(20, "{'name':'c','env':[]}") + "}}";

        assertTooLarge(() ->
                patch(PatchType.JSON_PATCH, Collections.nCopies(5, copy).toString()).apply(pod));
        assertTooLarge(() ->
                patch(PatchType.JSON_PATCH, Collections.nCopies(1100, moves).toString())
                        .apply(pod));
        assertTooLarge(() -> patch(PatchType.STRATEGIC_MERGE_PATCH, merges).apply(pod));
    }

    @Test
    void fewUnknownAndDuplicateFieldsAreReported() {
        String unknown = "{'spec':{'containers':" + Collections.nCopies(5000, "{'x':1}") + "}}";
        String duplicate = "{'" + "k".repeat(100_000) + "':{" + "'a':1,".repeat(5000) + "'a':1}}";
        for (DecodedObject decoded :
                List.of(
                        decode(BodyFormat.JSON, unknown),
                        decode(BodyFormat.JSON, duplicate),
                        decode(BodyFormat.YAML, "kind: Pod\n".repeat(5000)))) {
            assertThat(decoded.warnings())
                    .hasSizeBetween(1, 100)
                    .allMatch(each -> each.length() < 1100);
        }
    }

    @Test
    void jsonInsideOfAStringCostsNoTree() {
        assertThat(TreeCost.ofRequestJson(bytes("{'a':'" + "[{\\'b\\':1}],".repeat(100) + "'}")))
                .isEqualTo(TreeCost.ofRequestJson(bytes("{'a':''}")));
    }

    private static ObjectPatch patch(PatchType type, String text) {
        return new PatchReader(SCHEMAS).read(type, bytes(text), POD);
    }

    private static DecodedObject decode(BodyFormat format, String text) {
        return new ObjectDecoder(new KindSchemas(SCHEMAS))
                .decode(format, bytes(text), POD, FieldValidation.WARN);
    }

    private static <T> T charged(Supplier<T> work) {
        try (Reservation memory =
                new MemoryBudget(8 << 20, System::nanoTime).requests().open(() -> {})) {
            return RequestMemory.with(memory, work);
        }
    }

    private static void assertTooLarge(Supplier<?> work) {
        assertThat(refusalOf(() -> charged(work)).code()).isEqualTo(413);
    }
}
