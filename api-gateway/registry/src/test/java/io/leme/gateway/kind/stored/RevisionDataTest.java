package io.leme.gateway.kind.stored;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.storage.format.StorageEncoding;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.BodyFormat;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.ObjectDecoder;
import io.leme.machinery.codec.ProtobufWriter;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.FieldValidation;
import io.leme.machinery.meta.option.ListOptions;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// The controllers of stateful sets and daemon sets compare the data of a revision byte by byte
/// with what they would write, and replace all pods if it differs.
class RevisionDataTest {
    private static final NamespacedName NAME = new NamespacedName("default", "a");
    private static final String KEY = "/registry/controllerrevisions/default/a";

    /// As Go writes it. The controllers pass numbers through floats, which round the largest one.
    private static final String DATA =
            "{\"spec\":{\"template\":{\"$patch\":\"replace\","
                    + "\"metadata\":{\"creationTimestamp\":null,\"labels\":{}},"
                    + "\"spec\":{\"args\":[\"a \\u0026\\u0026 b \\u003c c \\u003e /d\","
                    + "\"é日😀\\u2028\\u001b\\n\\\\\\\"\",\"\"],"
                    + "\"numbers\":[0,4294967296,9007199254740993,9223372036854776000]}}}}";

    @ParameterizedTest
    @CsvSource({"JSON,JSON", "JSON,PROTOBUF", "PROTOBUF,JSON", "PROTOBUF,PROTOBUF"})
    void whatAControllerSendsComesBack(BodyFormat sent, StorageEncoding stored) {
        try (var store = new StoreFixture(stored)) {
            Resource revisions = store.resource("controllerrevisions");
            ObjectNode revision =
                    new ObjectDecoder(new KindSchemas(StoreFixture.SCHEMAS))
                            .decode(
                                    sent,
                                    sent == BodyFormat.JSON ? json() : protobuf(),
                                    revisions.definition().kind(),
                                    FieldValidation.STRICT)
                            .object();

            assertSent(GatewayWrites.create(revisions, "default", revision));

            assertKept(store, revisions);
        }
    }

    @ParameterizedTest
    @EnumSource
    void whatKubeApiserverHasStoredComesBack(StorageEncoding stored) {
        try (var store = new StoreFixture(StorageEncoding.JSON)) {
            store.put(KEY, stored == StorageEncoding.JSON ? JsonText.line(json()) : protobuf());

            assertKept(store, store.resource("controllerrevisions"));
        }
    }

    /// Controllers adopt revisions by a patch, and renumber them by an update.
    private static void assertKept(StoreFixture store, Resource revisions) {
        assertSent(revisions.get(NAME, ""));
        assertSent(revisions.list("default", ListOptions.ALL).items().getFirst());
        assertSent(
                store.patch(
                        revisions,
                        NAME,
                        "",
                        PatchType.STRATEGIC_MERGE_PATCH,
                        "{'metadata':{'labels':{'a':'b'}}}"));
        assertSent(store.replace(revisions, NAME));
        assertHasData(store.value(KEY));
    }

    private static void assertSent(ApiObject revision) {
        assertHasData(new ProtobufWriter(StoreFixture.SCHEMAS).write(revision.json()));
        assertHasData(revision.json());
    }

    private static void assertHasData(byte[] encoded) {
        assertThat(new String(encoded, StandardCharsets.UTF_8)).contains(DATA);
    }

    private static byte[] json() {
        return ("{\"kind\":\"ControllerRevision\",\"apiVersion\":\"apps/v1\","
                        + "\"metadata\":{\"name\":\"a\",\"namespace\":\"default\"},\"data\":"
                        + DATA
                        + ",\"revision\":0}")
                .getBytes(StandardCharsets.UTF_8);
    }

    /// Made without the codec under test.
    private static byte[] protobuf() {
        ByteString empty = ByteString.EMPTY;
        ByteString revision =
                message(message(text("a"), empty, text("default")), message(text(DATA)));
        return text("k8s\0")
                .concat(message(message(text("apps/v1"), text("ControllerRevision")), revision))
                .toByteArray();
    }

    /// @param fields numbered from 1
    private static ByteString message(ByteString... fields) {
        UnknownFieldSet.Builder message = UnknownFieldSet.newBuilder();
        for (int i = 0; i < fields.length; i++) {
            message.mergeLengthDelimitedField(i + 1, fields[i]);
        }
        return message.build().toByteString();
    }

    private static ByteString text(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
