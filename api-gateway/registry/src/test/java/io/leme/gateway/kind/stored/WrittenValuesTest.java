package io.leme.gateway.kind.stored;

import static io.leme.gateway.kind.stored.StoreFixture.tree;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.kind.BuiltInKinds;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.generic.ResourceDependencies;
import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.ValueTransformer;
import io.leme.gateway.storage.format.ObjectValues;
import io.leme.gateway.storage.format.StorageEncoding;
import io.leme.gateway.storage.format.StorageFormat;
import io.leme.gateway.storage.keyed.HeapKeySpace;
import io.leme.gateway.storage.keyed.KeyObjectStore;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.ProtobufReader;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class WrittenValuesTest {
    private static final NamespacedName NAME = new NamespacedName("default", "a");

    @Test
    void protobufHasTheBytesThatKubeApiserverStores() {
        var schemas = new KindSchemas(StoreFixture.SCHEMAS);
        var format =
                new StorageFormat(
                        schemas, _ -> ValueTransformer.IDENTITY, StorageEncoding.PROTOBUF);
        List<StoredType> types = new ArrayList<>();
        var keys = new HeapKeySpace();
        BuiltInKinds.catalog(
                new ResourceDependencies(
                        schemas,
                        new AdmissionChain(List.of()),
                        InstantSource.system(),
                        new SecureRandom()),
                type -> {
                    types.add(type);
                    return new KeyObjectStore(keys, type, System::nanoTime);
                });
        List<RecordedCluster.Value> recorded =
                RecordedCluster.values().stream()
                        .filter(each ->
                                !each.path().isEmpty() && ProtobufReader.recognizes(each.bytes()))
                        .toList();

        assertThat(recorded).hasSizeGreaterThan(55);
        List<String> different = new ArrayList<>();
        for (RecordedCluster.Value value : recorded) {
            ObjectValues values =
                    format.of(
                            types.stream()
                                    .filter(each -> value.key().startsWith(each.keyPrefix()))
                                    .findFirst()
                                    .orElseThrow());
            ObjectNode read = values.read(value.key(), value.bytes(), 1).object().copy();
            byte[] written =
                    values.toStorage(
                            value.key(),
                            values.prepare(NamespacedName.of(ObjectMeta.of(read)), read, null));
            if (!Arrays.equals(written, value.bytes())) {
                different.add(value.key());
            }
        }
        assertThat(different).isEmpty();
    }

    @Test
    void anEmptyListThatProtobufLosesIsNoChange() {
        try (var store = new StoreFixture(StorageEncoding.PROTOBUF)) {
            Resource roles = store.resource("roles");
            String role =
                    "{'kind':'Role',"
                            + "'apiVersion':'rbac.authorization.k8s.io/v1',"
                            + "'metadata':{'name':'a'},'rules':[]}";
            ApiObject created = GatewayWrites.create(roles, "default", tree(role));

            assertThat(store.text("/registry/roles/default/a")).startsWith("k8s\0");
            assertThat(roles.get(NAME, "").tree()).isEqualTo(created.tree());
            assertThat(store.replace(roles, NAME).resourceVersion())
                    .isEqualTo(created.resourceVersion());
        }
    }

    @Test
    void theDataOfARevisionIsStoredWithTheEscapesOfGo() {
        try (var store = new StoreFixture(StorageEncoding.JSON)) {
            Resource revisions = store.resource("controllerrevisions");
            ApiObject created =
                    GatewayWrites.create(
                            revisions,
                            "default",
                            tree(
                                    "{'kind':'ControllerRevision','apiVersion':'apps/v1',"
                                            + "'metadata':{'name':'a'},'data':{'run':'a&&b'},"
                                            + "'revision':1}"));

            assertThat(store.text("/registry/controllerrevisions/default/a"))
                    .contains("\"data\":{\"run\":\"a\\u0026\\u0026b\"}");
            assertThat(store.replace(revisions, NAME).resourceVersion())
                    .isEqualTo(created.resourceVersion());
        }
    }
}
