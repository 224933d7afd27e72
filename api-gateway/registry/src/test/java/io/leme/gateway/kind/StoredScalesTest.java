package io.leme.gateway.kind;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.custom.CustomResourceDefinitionController;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.codec.CaseFile;
import io.leme.machinery.codec.ProtobufWriter;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.ListOptions;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Objects that earlier releases stored as a `Scale`: `stored-scales.txt` has them.
class StoredScalesTest extends EngineFixture {
    @BeforeEach
    void store() {
        for (String line : CaseFile.lines(getClass(), "stored-scales.txt")) {
            String[] entry = line.split(" ", 2);
            keys.put(entry[0], entry[1].getBytes(StandardCharsets.UTF_8), 0);
        }
    }

    @ParameterizedTest
    @CsvSource({"deployments, Deployment, d", "statefulsets, StatefulSet, s"})
    void aWorkloadIsReadAsWhatItsKeySays(String plural, String kind, String name)
            throws InterruptedException {
        Resource workloads = resource("apps", plural);
        NamespacedName key = name("default", name);
        ObjectNode read = workloads.get(key, "").tree();

        assertIs(read, "apps/v1", kind);
        assertThat(read.at("/spec/replicas").asInt()).isEqualTo(3);
        assertThat(new String(new ProtobufWriter(schemas).write(read), StandardCharsets.UTF_8))
                .contains("apps/v1", kind)
                .doesNotContain("autoscaling");
        assertIs(
                workloads.list("default", ListOptions.ALL).items().getFirst().tree(),
                "apps/v1",
                kind);
        try (ObjectWatch watch = workloads.watch("default", ListOptions.ALL)) {
            label(workloads, key);

            assertThat(watch.next())
                    .isInstanceOfSatisfying(
                            WatchSignal.Changed.class,
                            changed -> assertIs(changed.object().tree(), "apps/v1", kind));
        }
        assertThat(stored("/registry/" + plural + "/default/" + name))
                .startsWith("{\"kind\":\"" + kind + "\",\"apiVersion\":\"apps/v1\",\"metadata\":");
    }

    @Test
    void aCustomObjectIsReadAsWhatItsKeySaysInAllVersions() {
        AtomicReference<ResourceCatalog> current = new AtomicReference<>(catalog);
        try (CustomResourceDefinitionController _ = serveCustomKinds(current::set)) {
            ResourceCatalog before = current.get();
            create(
                    resource("apiextensions.k8s.io", "customresourcedefinitions"),
                    "{'metadata':{'name':'widgets.example.org'},'spec':{'group':'example.org',"
                            + "'scope':'Namespaced','names':{'plural':'widgets','kind':'Widget'},"
                            + "'versions':[{'name':'v1','served':true,'storage':true,'schema':"
                            + "{'openAPIV3Schema':{'type':'object'}}},{'name':'v2','served':true,"
                            + "'storage':false,'schema':{'openAPIV3Schema':{'type':'object'}}}]}}");
            eventually(() -> !current.get().equals(before));
            for (String version : new String[] {"v1", "v2"}) {
                Resource widgets =
                        current.get()
                                .find(new GroupVersionResource("example.org", version, "widgets"))
                                .orElseThrow();

                assertThat(widgets.list("default", ListOptions.ALL).items())
                        .hasSize(2)
                        .allSatisfy(
                                each -> assertIs(each.tree(), "example.org/" + version, "Widget"));
                label(widgets, name("default", "w"));
                assertThat(stored("/registry/example.org/widgets/default/w"))
                        .startsWith("{\"kind\":\"Widget\",\"apiVersion\":\"example.org/v1\",");
            }
        }
    }

    @Test
    void aCustomObjectKeepsTheVersionInWhichItWasStored() {
        ObjectStore store =
                stores.open(
                        new StoredType(
                                new GroupResource("example.org", "widgets"),
                                new GroupVersionKind("example.org", "v2", "Widget"),
                                "/registry/example.org/widgets/",
                                (_, _) -> ""));

        assertThat(store.list(ListQuery.mostRecent(SelectionPredicate.EVERYTHING)).items())
                .hasSize(2)
                .allSatisfy(each -> assertIs(each.tree(), "example.org/v1", "Widget"));
    }

    private static void label(Resource resource, NamespacedName name) {
        GatewayWrites.edit(
                resource,
                name,
                "",
                labelled -> labelled.withObject("/metadata/labels").put("written", "again"));
    }

    private String stored(String key) {
        byte[] value = keys.read(key).entries().getFirst().value();
        return new String(value, StandardCharsets.UTF_8);
    }

    private static void assertIs(ObjectNode object, String apiVersion, String kind) {
        assertThat(object.path("apiVersion").asText()).isEqualTo(apiVersion);
        assertThat(object.path("kind").asText()).isEqualTo(kind);
    }
}
