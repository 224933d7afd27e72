package io.leme.gateway.registry.computed;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceList;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.meta.option.ListOptions;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Objects that nobody stores: the health of the store.
class ComputedResourcesTest extends EngineFixture {
    @Test
    void objectsAreSelectedAndWatchedLikeStoredOnes() throws InterruptedException {
        ListOptions one =
                ListOptions.forWatch(
                        parameters(
                                Map.of(
                                        "fieldSelector",
                                        "metadata.name=etcd-0",
                                        "timeoutSeconds",
                                        "60")));

        Resource components = ComponentStatuses.resource(Optional::empty, System::nanoTime);

        assertThat(names(components.list("", one))).containsExactly("etcd-0");
        try (ObjectWatch watch = components.watch("", one)) {
            assertThat(watch.next())
                    .isInstanceOfSatisfying(
                            WatchSignal.Changed.class,
                            added -> assertThat(added.object().meta().name()).isEqualTo("etcd-0"));
        }
    }

    @Test
    void theStoreIsHealthyUntilItSaysOtherwise() {
        assertThat(health(Optional.empty())).isEqualTo("etcd-0 Healthy ok ");
        assertThat(health(Optional.of("no leader"))).isEqualTo("etcd-0 Unhealthy  no leader");
    }

    private static String health(Optional<String> fault) {
        Resource components = ComponentStatuses.resource(() -> fault, System::nanoTime);
        ResourceList list = components.list("", ListOptions.ALL);
        assertThat(list.items().getFirst().meta().resourceVersion()).isEmpty();
        return cells(components, list.items().getFirst().tree());
    }

    private static String cells(Resource resource, ObjectNode object) {
        StringBuilder cells = new StringBuilder();
        for (var column : resource.definition().columns()) {
            if (!column.name().equals("Age")) {
                cells.append(cells.isEmpty() ? "" : " ")
                        .append(column.cell().of(object, NOW).asText());
            }
        }
        return cells.toString();
    }
}
