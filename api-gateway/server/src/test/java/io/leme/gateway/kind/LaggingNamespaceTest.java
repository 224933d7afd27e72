package io.leme.gateway.kind;

import static io.leme.gateway.registry.RequestContext.GATEWAY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.WriteGuard;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.WriteOptions;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Another gateway changes a namespace after this one has admitted a new object into it.
class LaggingNamespaceTest extends EngineFixture {
    private static final NamespacedName TEAM = name("", "team");

    private final AtomicInteger admissions = new AtomicInteger();

    @BeforeEach
    void createNamespace() {
        createIn(namespaces, "", "{'metadata':{'name':'team'}}");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aChangedLabelCostsNoSecondAdmission(boolean applies) {
        createAfter(
                applies,
                () -> mergePatch(namespaces, TEAM, "", "{'metadata':{'labels':{'a':'b'}}}"));

        assertThat(names(configMaps.list("team", ListOptions.ALL))).containsExactly("a");
        assertThat(admissions).hasValue(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTerminatingNamespaceGetsNoObject(boolean applies) {
        assertStopped(applies, () -> GatewayWrites.delete(namespaces, TEAM), "being terminated");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noObjectOutlivesItsNamespace(boolean applies) {
        assertStopped(applies, this::removeNamespace, "namespaces \"team\" not found");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noObjectLandsInARecreatedNamespace(boolean applies) {
        Runnable recreate =
                () -> {
                    removeNamespace();
                    createNamespace();
                };

        assertStopped(applies, recreate, "has been recreated");
    }

    private void removeNamespace() {
        GatewayWrites.delete(namespaces, TEAM);
        ObjectNode released = namespaces.get(TEAM, "").copy();
        released.putObject("spec");
        GatewayWrites.update(namespaces, TEAM, "finalize", released);
    }

    private void assertStopped(boolean applies, Runnable change, String why) {
        assertThatThrownBy(() -> createAfter(applies, change)).hasMessageContaining(why);
        assertThat(configMaps.list("team", ListOptions.ALL).items()).isEmpty();
    }

    private void createAfter(boolean applies, Runnable change) {
        var last =
                new AdmissionPlugin() {
                    @Override
                    public List<WriteGuard> reserve(AdmissionRequest request) {
                        admissions.incrementAndGet();
                        change.run();
                        return List.of();
                    }
                };
        Resource maps =
                builtInCatalog(stores, NOW, last)
                        .find(configMaps.definition().resource())
                        .orElseThrow();
        ObjectNode map = tree("{'apiVersion':'v1','kind':'ConfigMap','metadata':{'name':'a'}}");
        if (applies) {
            maps.apply(GATEWAY, name("team", "a"), "", map, WriteOptions.DEFAULT);
        } else {
            GatewayWrites.create(maps, "team", map);
        }
    }
}
