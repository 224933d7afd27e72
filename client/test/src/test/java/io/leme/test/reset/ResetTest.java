package io.leme.test.reset;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.kubernetes.client.informer.SharedInformerFactory;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ConfigMapList;
import io.kubernetes.client.util.generic.GenericKubernetesApi;
import io.leme.test.BuiltLeme;
import io.leme.test.EnableLeme;
import io.leme.test.Leme;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.testkit.engine.EngineTestKit;

@Tag("process")
class ResetTest {
    @Test
    void eachTestBeginsWithTheStateOfItsClass() {
        BuiltLeme.install();

        EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(Resetting.class), selectClass(Sharing.class))
                .configurationParameter("junit.jupiter.execution.parallel.enabled", "true")
                .configurationParameter(
                        "junit.jupiter.execution.parallel.mode.default", "concurrent")
                .execute()
                .testEvents()
                .assertStatistics(tests -> tests.started(6).succeeded(6));
    }

    @EnableLeme
    static class Sharing {
        @Test
        void mayNotReset(Leme leme) {
            assertThatThrownBy(leme::save).hasMessageContaining("reset = true");
            assertThatThrownBy(leme::reset).hasMessageContaining("reset = true");
        }
    }

    @EnableLeme(reset = true)
    static class Resetting {
        private final KubernetesClient client;

        Resetting(KubernetesClient client) {
            this.client = client;
        }

        @BeforeAll
        static void install(KubernetesClient client) {
            create(client, "saved");
        }

        @RepeatedTest(3)
        void changes() {
            create(client, "added");
            assertThat(client.configMaps().withName("saved").delete()).hasSize(1);
        }

        @Test
        void informersListAgain(Leme leme, ApiClient official) {
            changes();
            var factory = new SharedInformerFactory(official.setReadTimeout(0));
            var maps =
                    new GenericKubernetesApi<>(
                            V1ConfigMap.class,
                            V1ConfigMapList.class,
                            "",
                            "v1",
                            "configmaps",
                            official);
            var second =
                    factory.sharedIndexInformerFor(maps, V1ConfigMap.class, 0, leme.namespace());
            factory.startAllRegisteredInformers();
            try (SharedIndexInformer<ConfigMap> first = client.configMaps().inform()) {
                String scope = leme.namespace() + "/";
                eventually(() -> second.getIndexer().getByKey(scope + "added") != null);

                leme.reset();

                for (Supplier<List<String>> keys :
                        List.<Supplier<List<String>>>of(
                                first.getStore()::listKeys, second.getIndexer()::listKeys)) {
                    eventually(() ->
                            keys.get().contains(scope + "saved")
                                    && !keys.get().contains(scope + "added"));
                }
            } finally {
                factory.stopAllRegisteredInformers();
            }
        }

        private static void create(KubernetesClient client, String name) {
            client.resource(
                            new ConfigMapBuilder()
                                    .withNewMetadata()
                                    .withName(name)
                                    .endMetadata()
                                    .build())
                    .create();
        }

        @Nested
        class Inner {
            @Test
            void alsoChanges() {
                changes();
            }
        }
    }
}
