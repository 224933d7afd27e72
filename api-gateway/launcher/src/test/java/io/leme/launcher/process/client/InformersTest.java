package io.leme.launcher.process.client;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kubernetes.client.informer.SharedInformerFactory;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.leme.launcher.process.SharedGateway;
import io.leme.launcher.process.TestGateway;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("process")
@ExtendWith(SharedGateway.class)
class InformersTest {
    private static final AtomicInteger TESTS = new AtomicInteger();

    private final String namespace = "informers-" + TESTS.incrementAndGet();
    private TestGateway gateway;
    @AutoClose private KubernetesClient fabric8;

    @BeforeEach
    void start(TestGateway shared) {
        gateway = shared;
        fabric8 = gateway.fabric8(namespace);
    }

    @Test
    void fabric8SeesEveryChangeAcrossARestartOfTheGateway() throws Exception {
        try (var informer = fabric8.configMaps().inNamespace(namespace).inform()) {
            changesAreSeenAcrossARestart(name -> {
                ConfigMap found = informer.getStore().getByKey(namespace + "/" + name);
                return found == null ? "" : found.getData().get("value");
            });
        }
    }

    @Test
    void theOfficialClientSeesEveryChangeAcrossARestartOfTheGateway() throws Exception {
        ApiClient client = gateway.officialClient(namespace);
        client.setReadTimeout(0);
        var factory = new SharedInformerFactory(client);
        var informer = OfficialInformers.ofConfigMaps(factory, client, namespace);
        factory.startAllRegisteredInformers();
        try {
            changesAreSeenAcrossARestart(name -> {
                V1ConfigMap found = informer.getIndexer().getByKey(namespace + "/" + name);
                return found == null ? "" : found.getData().get("value");
            });
        } finally {
            factory.stopAllRegisteredInformers();
        }
    }

    private void changesAreSeenAcrossARestart(Function<String, String> seen) throws Exception {
        create("a", "1");
        create("b", "1");
        assertEventually(() -> assertThat(seen.apply("a") + seen.apply("b")).isEqualTo("11"));
        change("a", "2");
        assertEventually(() -> assertThat(seen.apply("a")).isEqualTo("2"));

        gateway.restart();
        assertEventually(() -> change("a", "3"));
        create("c", "1");
        fabric8.configMaps().inNamespace(namespace).withName("b").delete();

        assertEventually(() -> {
            assertThat(seen.apply("a")).isEqualTo("3");
            assertThat(seen.apply("b")).isEmpty();
            assertThat(seen.apply("c")).isEqualTo("1");
        });
        change("c", "2");
        assertEventually(() -> assertThat(seen.apply("c")).isEqualTo("2"));
    }

    @Test
    void aFabric8WatchIsServedByWebSocket() throws Exception {
        var events = new LinkedBlockingQueue<String>();
        try (var _ =
                fabric8.configMaps()
                        .inNamespace(namespace)
                        .watch(new RecordingWatcher(events::add))) {
            create("watched", "1");
            fabric8.configMaps().inNamespace(namespace).withName("watched").delete();

            assertEventually(() ->
                    assertThat(events)
                            .filteredOn(event -> event.endsWith(" watched"))
                            .containsExactly("ADDED watched", "DELETED watched"));
        }
    }

    @Test
    void metadataAndSelectorsNarrowWhatIsRead() {
        create("narrow", "1");
        fabric8.configMaps()
                .inNamespace(namespace)
                .withName("narrow")
                .edit(map ->
                        new ConfigMapBuilder(map)
                                .editMetadata()
                                .addToLabels("tier", "front")
                                .endMetadata()
                                .build());

        assertThat(
                        fabric8.configMaps()
                                .inAnyNamespace()
                                .withLabel("tier", "front")
                                .list()
                                .getItems())
                .extracting(map -> map.getMetadata().getName())
                .containsExactly("narrow");
        assertThat(
                        fabric8.configMaps()
                                .inAnyNamespace()
                                .withField("metadata.name", "narrow")
                                .list()
                                .getItems())
                .hasSize(1);
    }

    private void create(String name, String value) {
        fabric8.configMaps()
                .inNamespace(namespace)
                .resource(
                        new ConfigMapBuilder()
                                .withNewMetadata()
                                .withName(name)
                                .endMetadata()
                                .withData(Map.of("value", value))
                                .build())
                .create();
    }

    private void change(String name, String value) {
        fabric8.configMaps()
                .inNamespace(namespace)
                .withName(name)
                .edit(map -> new ConfigMapBuilder(map).withData(Map.of("value", value)).build());
    }
}
