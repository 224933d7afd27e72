package io.leme.gateway.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.computed.ComponentStatuses;
import io.leme.machinery.meta.release.RuntimeConfig;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DeferredCatalogTest {
    @Test
    void aLookupFailsUntilTheCatalogIsBoundAndFollowsItFromThenOn() {
        var deferred = new DeferredCatalog();
        assertThatThrownBy(deferred::get).hasMessage("the catalog is not built yet");

        var served =
                new ServedCatalog(
                        new ResourceCatalog(List.of()), List.of(), RuntimeConfig.STANDARD);
        deferred.bind(served);
        served.addComputed(List.of(ComponentStatuses.resource(Optional::empty, System::nanoTime)));

        assertThat(deferred.get().all()).hasSize(1);
        assertThat(served.registered().all())
                .as("what an extension adds has no APIService")
                .isEmpty();
    }
}
